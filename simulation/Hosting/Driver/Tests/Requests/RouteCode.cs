using System.Buffers.Binary;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.Hosting.Requests.Calls;
using SimGraph.Simulation.Trace;

namespace SimGraph.Hosting.Driver.Tests.Requests;

/// <summary>
/// Hashes the code of routes: the statements of their calls, the user's methods that have made them, and the user's methods that those can
/// reach. Tokens, line numbers and the compiler's numbering are left out, so an edit elsewhere changes nothing.
/// </summary>
internal sealed partial class RouteCode(OwnMethods methods)
{
    private readonly Dictionary<MethodDefinition, (ulong Hash, MethodDefinition[] Callees)> _known = [];

    // As in <PayAsync>d__3, <>c__DisplayClass2_0, <Main>g__Local|0_1 and <>f__AnonymousType4.
    [GeneratedRegex(@"(?<=__[A-Za-z]*|\||<)\d+(_\d+)?", RegexOptions.CultureInvariant)]
    private static partial Regex Numbering { get; }

    public ulong HashOf(IReadOnlyList<ObservedCall> calls)
    {
        IEnumerable<SourceFrame> frames = calls.SelectMany(static call => call.Stack).Distinct();
        HashSet<MethodDefinition> reached = [.. frames.SelectMany(methods.At)];
        var waiting = new Stack<MethodDefinition>(reached);
        ulong sum = Hash(calls.Select(static call => call.Name).Distinct().Order(StringComparer.Ordinal));
        while (waiting.TryPop(out MethodDefinition? method))
        {
            (ulong hash, MethodDefinition[] callees) = Read(method);
            sum = unchecked(sum + hash);
            foreach (MethodDefinition callee in callees.Where(reached.Add))
            {
                waiting.Push(callee);
            }
        }

        return sum;
    }

    private static ulong Hash(IEnumerable<string> lines) =>
        BinaryPrimitives.ReadUInt64LittleEndian(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', lines))));

    private static string TextOf(Instruction instruction) => instruction.OpCode.Name + instruction.Operand switch
    {
        MemberReference member => Numbering.Replace(member.FullName, string.Empty),
        Instruction target => $"{target.Offset}",
        Instruction[] targets => string.Join(' ', targets.Select(static target => target.Offset)),
        var value => Convert.ToString(value, CultureInfo.InvariantCulture),
    };

    private (ulong Hash, MethodDefinition[] Callees) Read(MethodDefinition method)
    {
        if (!_known.TryGetValue(method, out (ulong Hash, MethodDefinition[] Callees) code))
        {
            IEnumerable<string> instructions = method.Body?.Instructions.Select(TextOf) ?? [];
            IEnumerable<string> handlers = method.Body?.ExceptionHandlers.Select(static one => $"{one.CatchType}") ?? [];
            _known[method] = code = (Hash(instructions.Concat(handlers)), [.. methods.CalledBy(method)]);
        }

        return code;
    }
}
