// A program expects to start in its own folder, where its settings and static files are. But relative paths in its arguments refer to the
// simulator's working folder. So it starts there, and the entries of its own folder appear in that folder as if they were symbolic links.
//
// For a program of --machine, a name that exists in both places is that of the working folder, except for appsettings*.json and wwwroot. A
// listing of the working folder does not show the files next to the assembly, and a file name in an argument always refers to the working
// folder. With PWD=folder, the program sees exactly that folder's content.

using System.Runtime.InteropServices;
using System.Text.Json;
using System.Text.Json.Nodes;
using SimGraph.Hosting.Model.Programs;

namespace SimGraph.Hosting.Guest.Runtime.Processes;

/// <summary>Makes the files next to a program reachable from the folder in which it starts.</summary>
internal sealed class ProgramContent(HostedCommand command, params string[] folders)
{
    public const string WebRoot = "wwwroot";

    private readonly string[] _prefixes = [.. folders.Select(static folder => $"{folder.TrimEnd('/')}/")];
    private readonly Dictionary<string, string?> _targets = new(StringComparer.Ordinal);
    private readonly PinnedTexts _pinned = new();

    /// <summary>Returns the path that a full path stands for, or null if it stands for itself.</summary>
    public string? Map(string path)
    {
        if (PrefixOf(path) is not { } prefix)
        {
            return null;
        }

        int end = path.IndexOf('/', prefix.Length) is >= 0 and var slash ? slash : path.Length;
        string name = path[prefix.Length..end];
        if (!_targets.TryGetValue(name, out string? target))
        {
            _targets[name] = target = Caller.Unsimulated(() => TargetOf(name));
        }

        return target is null ? null : target + path[end..];
    }

    /// <summary>Maps a C string. The result is valid as long as the process.</summary>
    public nint Map(nint path) => Map(Marshal.PtrToStringUTF8(path) ?? string.Empty) is { } mapped ? _pinned.AddressOf(mapped) : path;

    private string? PrefixOf(string path)
    {
        foreach (string prefix in _prefixes)
        {
            if (path.Length > prefix.Length && path.StartsWith(prefix, StringComparison.Ordinal))
            {
                return prefix;
            }
        }

        return null;
    }

    private string? TargetOf(string name)
    {
        // Settings and static files in the start folder may belong to the program of another machine.
        bool prefersOwn = name == WebRoot
            || (name.StartsWith("appsettings.", StringComparison.Ordinal) && name.EndsWith(".json", StringComparison.Ordinal));
        bool isNamed = command.Arguments.Concat(command.Variables).Any(word => word.Split('/', '=', ':', ',', ';').Contains(name));
        if (isNamed || (!prefersOwn && Path.Exists(_prefixes[0] + name)))
        {
            return null;
        }

        string own = Path.Join(Path.GetDirectoryName(command.Program), name);
        return name == WebRoot && FindProjectWebRoot(command.Program) is { } project ? project : Path.Exists(own) ? own : null;
    }

    // A build does not copy wwwroot, but writes a manifest that also lists the folders of referenced projects and packages.
    public static string? FindProjectWebRoot(string program)
    {
        string manifest = Path.ChangeExtension(program, ".staticwebassets.runtime.json");
        try
        {
            JsonArray roots = File.Exists(manifest) ? JsonNode.Parse(File.ReadAllText(manifest))?["ContentRoots"] as JsonArray ?? [] : [];
            string[] found = [.. roots.Select(static root => $"{root}".TrimEnd('/'))
                .Where(static root => Path.GetFileName(root) == WebRoot && Directory.Exists(root))];
            string project = $"{Path.GetFileNameWithoutExtension(program)}.csproj";
            return Array.Find(found, root => program.StartsWith(root[..^WebRoot.Length], StringComparison.Ordinal))
                ?? Array.Find(found, root => File.Exists(root[..^WebRoot.Length] + project));
        }
        catch (JsonException)
        {
            // Outside development, the program does not read the manifest either.
            return null;
        }
    }
}
