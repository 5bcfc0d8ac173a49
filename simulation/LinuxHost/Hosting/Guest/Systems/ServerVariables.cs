using System.Text;
using SimGraph.Hosting.Native;
using SimGraph.Hosting.Native.Files;
using SimGraph.Posix.Files;
using SimGraph.Simulation.Disk;

namespace SimGraph.Hosting.Guest.Systems;

/// <summary>Reads the variables of a server as the entry scripts of images do: <c>NAME_FILE</c> names a file with the value.</summary>
internal static class ServerVariables
{
    private const string Suffix = "_FILE";
    private const int ValueBytesMax = 4096;

    public static IReadOnlyDictionary<string, string> Of(Replica server)
    {
        var variables = new SortedDictionary<string, string>(StringComparer.Ordinal);
        foreach ((string name, string value) in server.Program.Environment)
        {
            variables.TryAdd(name, value);
            if (name.EndsWith(Suffix, StringComparison.Ordinal) && server.Process is NativeProgram program
                && Read(program, Path.Combine(server.Service.WorkingFolder ?? "/", value)) is { } content)
            {
                variables[name[..^Suffix.Length]] = content.TrimEnd('\n');
            }
        }

        return variables;
    }

    private static string? Read(NativeProgram program, string path)
    {
        LowerFiles lower = NativeFiles.Of(program).Lower;
        if (MachineFiles.Resolve(program.Machine, lower, path, followsLast: true, out string place) != 0)
        {
            return null;
        }

        SparseBytes? content = MachineFiles.Find(program.Machine, place)?.Visible;
        if (content is null
            && lower.Describe(place, followsLink: true) is { Status: { Type: NodeStatus.Regular, Length: <= ValueBytesMax } } stored)
        {
            content = RealFiles.Read(stored.RealPath);
        }

        byte[] bytes = new byte[ValueBytesMax];
        return content is null ? null : Encoding.UTF8.GetString(bytes, 0, content.Read(0, bytes));
    }
}
