using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Posix.Files;
using SimGraph.Simulation.Choices;

namespace SimGraph.Hosting.Guest.Runtime.Threads;

// Patched code passes no context, and a guest executes one run at a time, so the current instance is static. Any thread may add to it,
// also that of a hosted program. It takes no lock, which would order those threads for the race detector.
//
// The simulated file system reports the real files that programs use. The system calls of the simulator itself report those that it reads
// on their behalf, such as a launch profile. So only code that keeps the content of a file for later runs has to add its path.
/// <summary>Collects the <see cref="RunInputs"/> of a run, until it is disposed.</summary>
internal sealed class UsedInputs : IDisposable
{
    // A run that uses more paths is executed again by each command.
    private const int PathCapacity = 1 << 16;
    private const int RecentPaths = 1 << 14;

    private readonly bool[] _methods = new bool[MethodNumber.Count];
    private readonly string?[] _paths = new string?[PathCapacity];
    private readonly string?[] _recent = new string?[RecentPaths];
    private readonly string[] _ignoredFolders;
    private string[] _programFolders = [];
    private int _pathCount;

    /// <param name="cache">The cache of SimGraph. The names of its files are hashes of their content, and the plan has them.</param>
    public UsedInputs(string cache)
    {
        _ignoredFolders = ["/proc/", "/sys/", "/dev/", $"{cache}/"];
        Current = this;
    }

    public static UsedInputs? Current { get; private set; }

    public void AddMethod(int number) => _methods[number] = true;

    /// <summary>Adds the files that the runtime reads itself, and only once in a warm process.</summary>
    public void AddProgram(string program)
    {
        _programFolders = [.. _programFolders, $"{Path.GetDirectoryName(program)}/"];
        Array.ForEach(RunInputs.RuntimeFilesOf(program), AddPath);
    }

    /// <summary>Adds a folder that the simulator lists. In that of a program it only looks for assemblies, which count anyway.</summary>
    public void AddListing(string folder)
    {
        string path = $"{folder.TrimEnd('/')}/";
        if (!Array.Exists(_programFolders, program => path.StartsWith(program, StringComparison.Ordinal)))
        {
            AddPath(path);
        }
    }

    public void AddPath(string path)
    {
        foreach (string folder in _ignoredFolders)
        {
            if (path.StartsWith(folder, StringComparison.Ordinal))
            {
                return;
            }
        }

        // A call resolves the same folders again and again.
        ref string? recent = ref _recent[StableHash.Of(path) % RecentPaths];
        if (recent != path && Interlocked.Increment(ref _pathCount) is <= PathCapacity and var count)
        {
            recent = _paths[count - 1] = path;
        }
    }

    /// <summary>Returns null if there are too many.</summary>
    public RunInputs? ToInputs()
    {
        List<int> methods = [];
        for (int number = Array.IndexOf(_methods, true); number >= 0; number = Array.IndexOf(_methods, true, number + 1))
        {
            methods.Add(number);
        }

        return _pathCount > PathCapacity ? null : new RunInputs(methods, [.. _paths.Take(_pathCount).OfType<string>().Distinct()]);
    }

    public void Dispose() => Current = null;
}
