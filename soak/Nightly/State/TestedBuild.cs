// A commit does not identify what is tested: a property of MSBuild, an uncommitted edit or a stale output folder give another build of it.
// So a session is bound to the content of its code. Folders and times play no part, so that all machines with one build agree.
//
// Packages count by their bytes. The user's own assemblies count by their code and data, because their bytes depend on the folder of the
// clone. Machines with different compilers therefore do not share work. In a fleet, another build gets a session of its own: refusing it
// would also stop the build that repairs a failure.
//
// Two clones in different folders have the same build, unless a tool writes the folder or the time into their code.

using System.Text.RegularExpressions;
using SimGraph.Hosting.Driver.Builds;
using SimGraph.Hosting.Model.Cache;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Soak.Nightly.State;

/// <summary>The code that a session runs: the simulator, and the user's programs with their dependencies.</summary>
internal sealed partial class TestedBuild
{
    private const int IdDigits = 12;

    /// <summary>Reaches <c>runtimes/unix/lib/net11.0</c>.</summary>
    private const int FolderDepthMax = 4;

    private readonly OwnAssemblies _own = new();
    private readonly Dictionary<string, (string Stamp, Guid Content)> _files = [];

    /// <param name="programs">
    /// Assemblies, each of which stands for its folder, and native programs. Their order counts, because it says which service runs which.
    /// </param>
    /// <param name="system">Describes how the programs are started, without the paths of this machine.</param>
    /// <exception cref="UsageException">A file cannot be read.</exception>
    public TestedBuild(IEnumerable<string> programs, string system = "")
    {
        try
        {
            // The subfolders of the simulator have only copies that depend on the processor.
            string simulator = HashOfFolder(AppContext.BaseDirectory, depth: 0);
            IEnumerable<string> parts = programs.Select(Path.GetFullPath).SelectMany(WithReferenced).Select(Describe);
            Id = ContentCache.KeyOf([], [simulator, system, .. parts])[..IdDigits];
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new UsageException($"the build cannot be identified: {exception.Message}");
        }
    }

    public string Id { get; }

    /// <summary>Runs load these files again and again, so their results count only while no file has been replaced.</summary>
    /// <exception cref="BuildChangedException">A file is gone, or has another content.</exception>
    public void RequireUnchanged()
    {
        foreach ((string file, (string stamp, Guid content)) in _files.ToList())
        {
            bool isSame = FileContent.StampOf(file) == stamp;
            if (!isSame)
            {
                CacheFiles.Try(() => isSame = ContentOf(file) == content);
            }

            if (!isSame)
            {
                _files[file] = (stamp, content);
                throw new BuildChangedException(Path.GetRelativePath(Environment.CurrentDirectory, file));
            }
        }
    }

    // A scenario boots a referenced program from that project's own output, of which the tests may have no copy.
    private static IEnumerable<string> WithReferenced(string program) => ReferencedProjects.In(Path.GetDirectoryName(program)!)
        .Select(static project => project.Assembly).Where(static one => File.Exists(Path.ChangeExtension(one, "runtimeconfig.json")))
        .OrderBy(Path.GetFileName, StringComparer.Ordinal).Prepend(program);

    private string Describe(string program)
    {
        bool isAssembly = Path.GetExtension(program) is ".dll" or ".exe";
        string content = isAssembly ? HashOfFolder(Path.GetDirectoryName(program)!, FolderDepthMax) : $"{ContentOf(program)}";
        return $"{Path.GetFileName(program)} {content}";
    }

    private string HashOfFolder(string folder, int depth)
    {
        var search = new EnumerationOptions { RecurseSubdirectories = depth > 0, MaxRecursionDepth = depth };
        string cache = Path.Join(folder, PatchedFiles.Folder, PatchedFiles.ProgramsFolder) + Path.DirectorySeparatorChar;
        IEnumerable<string> files = Directory.EnumerateFiles(folder, "*", search)
            .Where(file => CodeFile.IsMatch(file) && !file.StartsWith(cache, StringComparison.Ordinal))
            .Where(static file => FileContent.StampOf(file) is not []);
        IEnumerable<string> lines = files.Select(file => $"{Path.GetRelativePath(folder, file).Replace('\\', '/')} {ContentOf(file)}");
        return ContentCache.KeyOf([], lines.Order(StringComparer.Ordinal));
    }

    private Guid ContentOf(string file)
    {
        // The stamp comes first, so that a change during the reading is noticed later.
        string stamp = FileContent.StampOf(file);
        if (!_files.TryGetValue(file, out (string Stamp, Guid Content) known) || known.Stamp != stamp)
        {
            _files[file] = known = (stamp, AssemblyContent.HashOf(file, _own));
        }

        return known.Content;
    }

    // A native library may end with its version, as libz.so.1 does.
    [GeneratedRegex(@"\.(dll|exe|so(\.\d+)*|dylib|deps\.json|runtimeconfig\.json)$", RegexOptions.IgnoreCase)]
    private static partial Regex CodeFile { get; }
}
