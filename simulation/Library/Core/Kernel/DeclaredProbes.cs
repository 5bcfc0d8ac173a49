using System.Buffers.Binary;
using System.Reflection.Emit;
using System.Reflection.Metadata;
using System.Reflection.Metadata.Ecma335;
using System.Reflection.PortableExecutable;

namespace SimGraph.Simulation.Kernel;

/// <summary>Reads the constant names of Sometimes and Reachable from programs, so that a campaign notices calls that never run.</summary>
internal static class DeclaredProbes
{
    private const string Package = "SimGraph.Checks", CheckType = "Check";

    /// <summary>Returns the names in the programs and in the assemblies of their folders that they refer to, sorted.</summary>
    /// <param name="programs">The paths of the assemblies that contain <c>Main</c>.</param>
    public static IReadOnlyList<string> In(IEnumerable<string> programs)
    {
        var names = new SortedSet<string>(StringComparer.Ordinal);
        var visited = new HashSet<string>(StringComparer.Ordinal);
        var pending = new Stack<string>(programs.Where(static program => File.Exists(Beside(program, Package))));
        while (pending.TryPop(out string? path))
        {
            if (!visited.Add(path) || !File.Exists(path))
            {
                continue;
            }

            using var image = new PEReader(File.OpenRead(path));
            MetadataReader metadata = image.GetMetadataReader();
            foreach (AssemblyReferenceHandle reference in metadata.AssemblyReferences)
            {
                pending.Push(Beside(path, metadata.GetString(metadata.GetAssemblyReference(reference).Name)));
            }

            int[] checks = [.. metadata.MemberReferences.Where(one => IsProbe(metadata, one)).Select(one => metadata.GetToken(one))];
            names.UnionWith(
                from method in checks is [] ? [] : metadata.MethodDefinitions.Select(metadata.GetMethodDefinition)
                where method.RelativeVirtualAddress != 0
                from text in TextsBefore(checks, image.GetMethodBody(method.RelativeVirtualAddress).GetILBytes()!)
                select metadata.GetUserString((UserStringHandle)MetadataTokens.Handle(text)));
        }

        return [.. names];
    }

    private static string Beside(string path, string assembly) => Path.Join(Path.GetDirectoryName(path), $"{assembly}.dll");

    private static bool IsProbe(MetadataReader metadata, MemberReferenceHandle handle) =>
        metadata.GetMemberReference(handle) is { Parent.Kind: HandleKind.TypeReference } method
        && metadata.GetString(method.Name) is ServiceChecks.Sometimes or ServiceChecks.Reachable
        && metadata.GetTypeReference((TypeReferenceHandle)method.Parent) is var type
        && (metadata.GetString(type.Namespace), metadata.GetString(type.Name)) is (Package, CheckType);

    // The name is the last argument. If a branch leads to the call, the string before it is only one of several possible names.
    private static IEnumerable<int> TextsBefore(int[] checks, byte[] code)
    {
        int NumberAt(int offset) => BinaryPrimitives.ReadInt32LittleEndian(code.AsSpan(offset));
        bool LeadsTo(int offset, (OpCode Code, int Operand) branch) => branch.Code.OperandType switch
        {
            OperandType.ShortInlineBrTarget => branch.Operand + 1 + (sbyte)code[branch.Operand] == offset,
            OperandType.InlineBrTarget => branch.Operand + 4 + NumberAt(branch.Operand) == offset,
            _ => false,
        };

        (OpCode Code, int Operand)[] all = [.. UsedMembers.Decode(code)];
        return from pair in all.Zip(all.Skip(1), static (text, call) => (Text: text, Call: call))
               where pair.Text.Code == OpCodes.Ldstr && pair.Call.Code == OpCodes.Call && checks.Contains(NumberAt(pair.Call.Operand))
               where !Array.Exists(all, other => LeadsTo(pair.Call.Operand - 1, other))
               select NumberAt(pair.Text.Operand);
    }
}
