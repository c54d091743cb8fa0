using System.Reflection;
using System.Reflection.Emit;

namespace NetworkBackend.Tests.Architecture;

/// <summary>What stands in the bodies of methods.</summary>
internal static class Code
{
    private static readonly Dictionary<short, OpCode> codes = typeof(OpCodes)
        .GetFields()
        .Select(it => it.GetValue(null))
        .OfType<OpCode>()
        .ToDictionary(it => it.Value);

    /// <summary>The members and types that a body refers to, and its texts, in order.</summary>
    public static IEnumerable<object> Of(MethodBase method) =>
        ReadInstructions(method).Select(it => it.Operand).OfType<object>();

    public static IEnumerable<Instruction> ReadInstructions(MethodBase method)
    {
        if (method.GetMethodBody()?.GetILAsByteArray() is not { } code)
        {
            yield break;
        }

        for (var offset = 0; offset < code.Length; )
        {
            var value = code[offset] == 0xFE ? (short)(0xFE00 | code[offset + 1]) : code[offset];
            var operation = codes[value];
            var at = offset + operation.Size;
            var end = at + SizeOfOperand(operation, code, at);
            int[] jumps = [.. ReadJumps(operation, code, at).Select(distance => end + distance)];
            var continues =
                operation.FlowControl is not (FlowControl.Branch or FlowControl.Return or FlowControl.Throw);
            yield return new(offset, ReadOperand(method, operation, code, at), continues ? [.. jumps, end] : jumps);
            offset = end;
        }
    }

    private static object? ReadOperand(MethodBase method, OpCode operation, byte[] code, int at) =>
        operation.OperandType switch
        {
            OperandType.InlineMethod or OperandType.InlineType or OperandType.InlineField or OperandType.InlineTok =>
                method.Module.ResolveMember(
                    BitConverter.ToInt32(code, at),
                    method.DeclaringType!.IsGenericType ? method.DeclaringType.GetGenericArguments() : null,
                    method.IsGenericMethod ? method.GetGenericArguments() : null
                ),
            OperandType.InlineString => method.Module.ResolveString(BitConverter.ToInt32(code, at)),
            _ => null,
        };

    /// <summary>The distances from the instruction's end.</summary>
    private static IEnumerable<int> ReadJumps(OpCode operation, byte[] code, int at) =>
        operation.OperandType switch
        {
            OperandType.ShortInlineBrTarget => [(sbyte)code[at]],
            OperandType.InlineBrTarget => [BitConverter.ToInt32(code, at)],
            OperandType.InlineSwitch => Enumerable
                .Range(1, BitConverter.ToInt32(code, at))
                .Select(number => BitConverter.ToInt32(code, at + (4 * number))),
            _ => [],
        };

    private static int SizeOfOperand(OpCode operation, byte[] code, int at) =>
        operation.OperandType switch
        {
            OperandType.InlineNone => 0,
            OperandType.ShortInlineBrTarget or OperandType.ShortInlineI or OperandType.ShortInlineVar => 1,
            OperandType.InlineVar => 2,
            OperandType.InlineI8 or OperandType.InlineR => 8,
            OperandType.InlineSwitch => 4 + (4 * BitConverter.ToInt32(code, at)),
            _ => 4,
        };
}

/// <param name="Operand">The member, type or text that it refers to; null for none.</param>
/// <param name="Next">The offsets of the instructions that can follow it, unless it throws.</param>
internal sealed record Instruction(int Offset, object? Operand, int[] Next);
