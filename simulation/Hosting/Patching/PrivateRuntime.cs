using System.Security.Cryptography;
using System.Text;

namespace SimGraph.Hosting.Patching;

/// <summary>
/// A copy of the installed .NET runtime whose framework asks the simulator before it calls the operating system. It is created once for
/// each version of the runtime and of what is patched in, and kept in the user's cache folder.
/// </summary>
internal sealed class PrivateRuntime
{
    private PrivateRuntime(string folder, string version, ReadyToRunCompiler? compiler)
    {
        Compiler = compiler;
        Dotnet = Path.Join(folder, "dotnet");
        Version = version;
    }

    /// <summary>The path of its program <c>dotnet</c>.</summary>
    public string Dotnet { get; }

    /// <summary>Of the shared framework.</summary>
    public string Version { get; }

    /// <summary>What precompiled it; null if nothing did.</summary>
    public ReadyToRunCompiler? Compiler { get; }

    /// <summary>Finds the one for the installed runtime, or creates it.</summary>
    /// <param name="progress">Is told what takes long, line by line.</param>
    /// <param name="cancellation">Leaves nothing behind.</param>
    /// <param name="cache">Where private runtimes are kept; the user's cache folder if null.</param>
    /// <param name="precompile">Whether patched assemblies get precompiled code: slower to create, faster to start.</param>
    /// <exception cref="PrivateRuntimeException">There is none for this version or machine.</exception>
    public static PrivateRuntime Ensure(
        Action<string> progress, CancellationToken cancellation, string? cache = null, bool precompile = true)
    {
        InstalledRuntime installed = InstalledRuntime.Find();
        using HandlerList handlers = HandlerList.Read(typeof(SystemCalls), Path.Join(installed.Root, installed.Framework));
        ReadyToRunCompiler? compiler = precompile ? ReadyToRunCompiler.Find(installed.Version) : null;
        cache = Path.GetFullPath(cache ?? RuntimeCache.OfUser());
        string folder = Path.Join(cache, Name(installed, handlers, compiler));
        if (!Directory.Exists(folder))
        {
            progress($"Creating a private runtime {installed.Version} in {folder}; this happens once for each version.");
            if (precompile && compiler is null)
            {
                progress($"It is not precompiled, and starts more slowly: that needs the NuGet package {ReadyToRunCompiler.Package}.");
            }

            try
            {
                new RuntimeBuilder(installed, handlers, compiler, progress).Build(folder, cancellation);
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException)
            {
                throw new PrivateRuntimeException($"A private runtime cannot be created in {cache}: {e.Message}", e);
            }
        }

        RuntimeCache.MarkAsUsed(folder);
        RuntimeCache.RemoveOld(cache);
        return new PrivateRuntime(folder, installed.Version, compiler);
    }

    /// <summary>Holds whatever makes two private runtimes different.</summary>
    private static string Name(InstalledRuntime installed, HandlerList handlers, ReadyToRunCompiler? compiler)
    {
        string build = $"{FrameworkPatcher.Format} {typeof(object).Module.ModuleVersionId} {installed.WebVersion} {compiler?.Version}";
        string contents = string.Join('\n', handlers.Signatures.Prepend(build));
        const int Digits = 16;
        return $"{installed.Version}-{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(contents)))[..Digits]}";
    }
}
