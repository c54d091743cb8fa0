using System.Reflection;
using Xunit.Abstractions;
using Xunit.Sdk;

namespace NetworkBackend.Tests.Running;

/// <summary>
/// xunit, with <see cref="ServerWarnings"/> for each test collection, and <see cref="DerivedTraits"/> for each test.
/// It has no smaller hook for either.
/// </summary>
public sealed class FrameworkWithWarnings(IMessageSink diagnostics) : XunitTestFramework(diagnostics)
{
    protected override ITestFrameworkExecutor CreateExecutor(AssemblyName assemblyName) =>
        new Executor(assemblyName, SourceInformationProvider, DiagnosticMessageSink);

    protected override ITestFrameworkDiscoverer CreateDiscoverer(IAssemblyInfo assemblyInfo) =>
        new Discoverer(assemblyInfo, SourceInformationProvider, DiagnosticMessageSink);

    private sealed class Discoverer(
        IAssemblyInfo assembly,
        ISourceInformationProvider sources,
        IMessageSink diagnostics
    ) : XunitTestFrameworkDiscoverer(assembly, sources, diagnostics)
    {
        protected override bool FindTestsForMethod(
            ITestMethod testMethod,
            bool includeSourceInformation,
            IMessageBus messageBus,
            ITestFrameworkDiscoveryOptions discoveryOptions
        )
        {
            using DelegatingMessageBus bus = new(messageBus, AddTraits);
            return base.FindTestsForMethod(testMethod, includeSourceInformation, bus, discoveryOptions);
        }

        private static void AddTraits(IMessageSinkMessage message)
        {
            if (DerivedTraits.AreWanted && message is ITestCaseDiscoveryMessage found)
            {
                var testClass = found.TestClass.Class.ToRuntimeType();
                var test = found.TestMethod.Method.ToRuntimeMethod();
                found.TestCase.Traits[DerivedTraits.Name] = DerivedTraits.ValuesFor(testClass, test);
            }
        }
    }

    private sealed class Executor(AssemblyName assembly, ISourceInformationProvider sources, IMessageSink diagnostics)
        : XunitTestFrameworkExecutor(assembly, sources, diagnostics)
    {
        protected override async void RunTestCases(
            IEnumerable<IXunitTestCase> testCases,
            IMessageSink executionMessageSink,
            ITestFrameworkExecutionOptions executionOptions
        )
        {
            using Runner runner = new(
                TestAssembly,
                testCases,
                DiagnosticMessageSink,
                executionMessageSink,
                executionOptions
            );
            await runner.RunAsync();
        }
    }

    private sealed class Runner(
        ITestAssembly assembly,
        IEnumerable<IXunitTestCase> cases,
        IMessageSink diagnostics,
        IMessageSink results,
        ITestFrameworkExecutionOptions options
    ) : XunitTestAssemblyRunner(assembly, cases, diagnostics, results, options)
    {
        protected override async Task<RunSummary> RunTestCollectionAsync(
            IMessageBus messageBus,
            ITestCollection testCollection,
            IEnumerable<IXunitTestCase> testCases,
            CancellationTokenSource cancellationTokenSource
        )
        {
            ServerWarnings.Current = new();
            using DelegatingMessageBus progress = new(messageBus, ProgressFile.AddIfResult);
            using WarningsInFailures bus = new(progress, ServerWarnings.Current);
            return await base.RunTestCollectionAsync(bus, testCollection, testCases, cancellationTokenSource);
        }
    }
}
