// The build rewrites only the output of the tests. The other assemblies of a program are rewritten when a run first needs them, and kept in
// that output for later processes. Each path that still has a program keeps the copies of one build, so the cache is bounded.

using System.Collections.Concurrent;
using System.Text;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Programs;

/// <summary>The rewritten assemblies of one build of a program. Its own folder is only read.</summary>
internal sealed class RewrittenCopies
{
    // The file with the path of the program, beside the folder of its copies.
    private const string Origin = "origin.txt";

    private readonly string _entry;
    private readonly OwnAssemblies _own = new();
    private readonly ConcurrentDictionary<string, Lazy<string>> _copies = new(StringComparer.Ordinal);

    /// <param name="entry">The full path of the entry assembly.</param>
    public RewrittenCopies(string entry)
    {
        IEnumerable<string> stamps = new[] { Path.GetDirectoryName(entry)!, LateRewriter.Folder }
            .SelectMany(static folder => new DirectoryInfo(folder).GetFiles("*.dll"))
            .Select(static file => $"{file.Name} {file.Length} {file.LastWriteTimeUtc.Ticks} {PatchedFiles.RoleOf(file.Name[..^4])}")
            .Order(StringComparer.Ordinal);
        string name = $"{Path.GetFileNameWithoutExtension(_entry = entry)}-{StableHash.Of(entry):x16}";
        Folder = Path.Join(Cache, name, $"{StableHash.Of(string.Join('\n', stamps)):x16}");
    }

    /// <summary>Is another folder whenever the build or the patcher has changed.</summary>
    public string Folder { get; }

    private static string Cache => Path.Join(PatchedRuntime.OutputFolder, PatchedFiles.Folder, PatchedFiles.ProgramsFolder);

    /// <summary>Returns the path to load in place of an assembly.</summary>
    /// <exception cref="NotSupportedException">The assembly cannot be rewritten.</exception>
    public string Of(string file) => _copies.GetOrAdd(file, _ => new(() => Create(file))).Value;

    private static byte[] ReadIfExists(string file) => File.Exists(file) ? File.ReadAllBytes(file) : [];

    private string Create(string file)
    {
        string copy = Path.Join(Folder, Path.GetFileName(file));
        if (File.Exists(copy))
        {
            return copy;
        }

        if (!Directory.Exists(Folder))
        {
            Replace();
        }

        // The assembly is written last, because another process takes it for the sign that all is there.
        (byte[] image, byte[] symbols) = (File.ReadAllBytes(file), ReadIfExists(Path.ChangeExtension(file, "pdb")));
        byte[][] parts = LateRewriter.Rewrite(
            [Path.GetDirectoryName(_entry)!], static _ => null, image, symbols, isOfProgram: true, _own.Contains(file));
        (image, symbols) = parts is [var newImage, var newSymbols] ? (newImage, newSymbols) : (image, symbols);
        Write(Path.ChangeExtension(copy, "pdb"), symbols);

        // It tells the user's code from that of packages.
        Write(Path.Join(Folder, "program.deps.json"), ReadIfExists(Path.ChangeExtension(_entry, "deps.json")));
        Write(copy, image);
        return copy;
    }

    private static void Write(string file, byte[] content)
    {
        try
        {
            (content is [] || File.Exists(file) ? null : (Action)(() => WholeFile.Write(file, content)))?.Invoke();
        }
        catch (UnauthorizedAccessException) when (File.Exists(file))
        {
            // On Windows, a file that another process has just written and loaded cannot be replaced.
        }
    }

    private void Replace()
    {
        string own = Directory.CreateDirectory(Folder).Parent!.FullName;
        Write(Path.Join(own, Origin), Encoding.UTF8.GetBytes(_entry));
        static bool IsOrphan(string folder) =>
            ReadIfExists(Path.Join(folder, Origin)) is [_, ..] origin && !File.Exists(Encoding.UTF8.GetString(origin));
        foreach (string other in Directory.GetDirectories(own).Concat(Directory.GetDirectories(Cache)).Except([Folder]))
        {
            try
            {
                if (Path.GetDirectoryName(other) == own || IsOrphan(other))
                {
                    Directory.Delete(other, recursive: true);
                }
            }
            catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
            {
                // Another process deletes it too, or still runs it. The next build of the program tries again.
            }
        }
    }
}
