using System.ComponentModel;
using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;
using NetworkBackend.Activities;
using NetworkBackend.Api.Start.Options;
using NetworkBackend.Consultations;
using NetworkBackend.Silo.Hosting;

namespace NetworkBackend.Tests.Architecture;

/// <summary>The extensions that stand in for methods of earlier releases.</summary>
public class EarlierGrainMethods
{
    private static readonly Type[] classes =
    [
        .. typeof(GrainAccess).Assembly.GetExportedTypes().Where(it => it.Namespace is null),
    ];
    private static readonly MethodInfo[] extensions =
    [
        .. classes.SelectMany(it => it.GetMethods(BindingFlags.Public | BindingFlags.Static)),
    ];
    private static readonly Command command = new(Caller.System, "command", "");

    [Fact]
    public void every_extension_is_hidden_from_completion() =>
        Assert.DoesNotContain(extensions, it =>
            it.GetCustomAttribute<EditorBrowsableAttribute>()?.State != EditorBrowsableState.Never
        );

    [Fact]
    public void no_contract_reuses_the_name_of_its_extension() =>
        Assert.Empty(
            from extension in extensions
            let contract = extension.GetParameters()[0].ParameterType
            where contract.GetInterfaces().Append(contract).Any(it => it.GetMember(extension.Name).Length > 0)
            select $"{contract.Name}.{extension.Name}"
        );

    [Theory]
    [InlineData(typeof(GrainServices), false)]
    [InlineData(typeof(NetworkSilo), false)]
    [InlineData(typeof(NetworkBackend.Web.Site), false)]
    [InlineData(typeof(StartOptions), false)]
    [InlineData(typeof(EarlierGrainMethods), true)]
    public void only_tests_call_an_extension(Type memberOfAssembly, bool callsExtension)
    {
        using PEReader file = new(File.OpenRead(memberOfAssembly.Assembly.Location));
        var metadata = file.GetMetadataReader();
        var usedTypes = metadata.TypeReferences.Select(it => metadata.GetString(metadata.GetTypeReference(it).Name));

        Assert.Equal(callsExtension, usedTypes.Intersect(classes.Select(it => it.Name)).Any());
    }

    [Fact]
    public void merged_activity_methods_pass_on_their_options()
    {
        RegistrationId id = new("registration");
        HeadCount counted = new(Physical: 12, Digital: null);
        DateOnly day = new(2026, 11, 3);

        AssertSends(new ActivityConfirmation(4, IsQuiet: false), it => it.Confirm(command, 4, default));
        AssertSends(new ActivityConfirmation(4, IsQuiet: true), it => it.ConfirmQuietly(command, 4, default));
        AssertSends(new ActivityCompletion(4, counted), it => it.HoldCounted(command, 4, counted, default));
        AssertSends(new ActivityCompletion(4, counted, AsksParticipants: true), it =>
            it.HoldAndAsk(command, 4, counted, default)
        );
        AssertSends(new AttendanceMark(id, day), it => it.AttendOn(command, id, day, default));
        AssertSends(new AttendanceMark(id, day), it => it.TakeBackAttendanceOn(command, id, day, default));
        AssertSends(new CheckInQuery("code", id), it => it.DoorEntry("code", id, default));
        AssertSends(new RegistrationCancellation(id, RegistrationState.Offered), it =>
            it.CancelIfUnchanged(command, new(id, RegistrationState.Offered), default)
        );

        static void AssertSends(object request, Func<IActivityGrain, Task> call) =>
            Assert.Contains(request, ArgumentsOf(call));
    }

    [Fact]
    public void merged_consultation_methods_pass_on_their_options()
    {
        AssertSends(new NewComment(1, 2, "Enig"), it => it.Comment(command, 1, 2, "Enig", default));
        AssertSends(new NewComment(1, 2, "Enig", ResolvesThread: true), it =>
            it.ConcludeThread(command, 1, 2, "Enig", default)
        );
        AssertSends(new AmendmentAcceptance(7, BasedOn: 3, Text: null, Confirmed: []), it =>
            it.AcceptPreviewedAmendment(command, 7, 3, default)
        );

        static void AssertSends(object request, Func<IConsultationGrain, Task> call) =>
            Assert.Contains(request, ArgumentsOf(call));
    }

    private static object?[] ArgumentsOf<TGrain>(Func<TGrain, Task> call)
        where TGrain : class
    {
        var grain = DispatchProxy.Create<TGrain, CallRecorder>();
        call(grain);
        return (grain as CallRecorder)!.Arguments;
    }

    public class CallRecorder : DispatchProxy
    {
        public object?[] Arguments { get; private set; } = [];

        protected override object? Invoke(MethodInfo? targetMethod, object?[]? args)
        {
            Arguments = args ?? [];
            return null;
        }
    }
}
