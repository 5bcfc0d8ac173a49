// To load a library runs its initializers, which nothing guards. So a run looks for its file instead, wherever the loader of Linux could
// find it. In doubt, and on other systems, the library counts as installed.

using System.Runtime.InteropServices;
using System.Text;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Native;

/// <summary>Tells which native libraries and functions the real computer lacks.</summary>
internal sealed class InstalledLibraries
{
    private const string LoaderCache = "/etc/ld.so.cache";

    private readonly Dictionary<string, bool> _isMissing = [];

    /// <summary>The C library is loaded anyway, and so can be asked.</summary>
    public static bool CLacks(string function) =>
        !OperatingSystem.IsWindows() && !NativeLibrary.TryGetExport(NativeLibrary.GetMainProgramHandle(), function, out _);

    /// <summary>Whether a look-up ends in the C library. On Linux it also searches the libraries that the asked one needs.</summary>
    public static bool IsOfC(nint library, string function) => OperatingSystem.IsLinux() && InterceptedRun.Really(() =>
        NativeLibrary.TryGetExport(library, function, out nint found) && NativeLibrary.TryLoad("libc", out nint c)
        && NativeLibrary.TryGetExport(c, function, out nint own) && found == own);

    public bool Lacks(string library) => _isMissing.TryGetValue(library, out bool isMissing) ? isMissing
        : _isMissing[library] = OperatingSystem.IsLinux() && !(Path.IsPathRooted(library) && File.Exists(library))
            && InterceptedRun.Current.Process.Build?.Folder is var build && !InterceptedRun.Really(() => MayExist(library, build));

    private static bool MayExist(string library, string? build)
    {
        string name = Harmless.NameOf(library);
        string?[] lists =
        [
            "/lib:/lib64:/usr/lib:/usr/lib64:/usr/local/lib", DotNetCode.Folder, Path.GetDirectoryName(library),
            Environment.GetEnvironmentVariable("LD_LIBRARY_PATH"), AppContext.GetData("NATIVE_DLL_SEARCH_DIRECTORIES") as string,
        ];
        IEnumerable<string> files = lists.SelectMany(static list => list?.Split(':') ?? []).Where(Directory.Exists)
            .SelectMany(static folder => Directory.EnumerateFiles(folder, "*", new EnumerationOptions()))
            .Concat(Directory.EnumerateFiles(
                build ?? PatchedRuntime.OutputFolder, "*", new EnumerationOptions { RecurseSubdirectories = true }));

        // A package has its libraries for Windows and macOS in the output too.
        return files.Any(file => Path.GetExtension(file) is not (".dll" or ".dylib") && Harmless.NameOf(file) == name)
            || (File.Exists(LoaderCache)
                && Encoding.Latin1.GetString(File.ReadAllBytes(LoaderCache)).Contains($"{name}.so", StringComparison.OrdinalIgnoreCase));
    }
}
