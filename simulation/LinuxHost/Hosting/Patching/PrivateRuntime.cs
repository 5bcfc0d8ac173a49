using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using SimGraph.Hosting.Model.Cache;

namespace SimGraph.Hosting.Patching;

/// <summary>
/// A copy of the installed .NET runtime, patched so that the simulator intercepts its system calls. It is created once for each runtime
/// version and set of patches, and kept in the user's cache folder.
/// </summary>
internal sealed class PrivateRuntime
{
    private PrivateRuntime(string folder, string version, string identity, ReadyToRunCompiler? compiler)
    {
        Identity = identity;
        Compiler = compiler;
        Dotnet = Path.Join(folder, "dotnet");
        Version = version;
    }

    /// <summary>The path of the <c>dotnet</c> executable.</summary>
    public string Dotnet { get; }

    /// <summary>The version of the shared framework.</summary>
    public string Version { get; }

    /// <summary>Identifies the frameworks and their patches. Precompiled code changes no run, so it is left out.</summary>
    public string Identity { get; }

    public int Major => int.Parse(Version.Split('.')[0], CultureInfo.InvariantCulture);

    /// <summary>Null if the runtime is not precompiled.</summary>
    public ReadyToRunCompiler? Compiler { get; }

    /// <summary>Finds or creates the private runtime that matches the installed runtime.</summary>
    /// <param name="progress">Receives progress messages about slow steps.</param>
    /// <param name="cancellation">Cancels the creation and removes any partial result.</param>
    /// <param name="cache">Where private runtimes are kept; the user's cache folder if null.</param>
    /// <param name="precompile">
    /// Whether patched assemblies get precompiled code: slower to create, faster to start. If false, such a runtime is used if it exists.
    /// </param>
    /// <param name="major">See <see cref="InstalledRuntime.Find"/>.</param>
    /// <exception cref="PrivateRuntimeException">No private runtime can be created for this version or machine.</exception>
    public static PrivateRuntime Ensure(
        Action<string> progress, CancellationToken cancellation, string? cache = null, bool precompile = true, int major = 0)
    {
        InstalledRuntime installed = InstalledRuntime.Find(major);
        using HandlerList handlers = HandlersOf(installed);
        cache = Path.GetFullPath(cache ?? CacheFiles.FolderOfUser());
        ReadyToRunCompiler? compiler = precompile
            ? ReadyToRunCompiler.Ensure(installed.Version, cache, progress, cancellation)
            : CompilerOfExisting(installed, handlers, cache);
        return Ensure(installed, handlers, compiler, cache, progress, cancellation);
    }

    /// <summary>Precompiles the packages that runs have loaded often, if this runtime is precompiled itself.</summary>
    public void PrecompileFrequent(Action<string> progress, CancellationToken cancellation)
    {
        if (Compiler is not null)
        {
            new PrecompiledAssemblies(Path.GetDirectoryName(Dotnet)!).CompileFrequent(Compiler, progress, cancellation);
        }
    }

    /// <summary>Creates this runtime again if it has been damaged or deleted since it was found.</summary>
    public void Repair(Action<string> progress, CancellationToken cancellation)
    {
        string folder = Path.GetDirectoryName(Dotnet)!;
        if (!CachedFolder.TryUse(folder))
        {
            InstalledRuntime installed = InstalledRuntime.Find(Major);
            using HandlerList handlers = HandlersOf(installed);
            _ = Ensure(installed, handlers, Compiler, Path.GetDirectoryName(folder)!, progress, cancellation);
        }
    }

    private static PrivateRuntime Ensure(
        InstalledRuntime installed, HandlerList handlers, ReadyToRunCompiler? compiler, string cache, Action<string> progress,
        CancellationToken cancellation)
    {
        string folder = Path.Join(cache, Name(installed, handlers, compiler));
        try
        {
            CachedFolder.Ensure(folder, CacheLimits.Runtimes, empty =>
            {
                progress(Path.Exists(folder) ? $"The private runtime in {folder} is damaged; creating it again."
                    : $"Creating a private runtime {installed.Version} in {folder}; this happens once for each version.");
                new RuntimeBuilder(installed, handlers, compiler, progress).Build(empty, cancellation);
            });
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new PrivateRuntimeException(
                $"A private runtime cannot be created in {cache}: {e.Message} Set XDG_CACHE_HOME to a writable folder.", e);
        }

        return new PrivateRuntime(folder, installed.Version, Name(installed, handlers, compiler: null), compiler);
    }

    private static HandlerList HandlersOf(InstalledRuntime installed) =>
        HandlerList.Read(SystemCallHandlersAttribute.OfSimulator.Classes, Path.Join(installed.Root, installed.Framework));

    private static ReadyToRunCompiler? CompilerOfExisting(InstalledRuntime installed, HandlerList handlers, string cache)
    {
        ReadyToRunCompiler? compiler = ReadyToRunCompiler.Find(installed.Version, cache);
        return compiler is not null && CachedFolder.TryUse(Path.Join(cache, Name(installed, handlers, compiler))) ? compiler : null;
    }

    /// <summary>The folder name, which includes a hash of everything that distinguishes private runtimes.</summary>
    private static string Name(InstalledRuntime installed, HandlerList handlers, ReadyToRunCompiler? compiler)
    {
        Guid writer = typeof(Mono.Cecil.ModuleDefinition).Module.ModuleVersionId;
        string build = $"{PatcherVersion.Value} {writer} {installed.Build} {installed.WebVersion} {compiler?.Version}";
        string contents = string.Join('\n', handlers.Signatures.Prepend(build));
        const int Digits = 16;
        return $"{installed.Version}-{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(contents)))[..Digits]}";
    }
}
