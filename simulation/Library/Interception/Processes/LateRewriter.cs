using System.Reflection;
using System.Runtime.Loader;
using SimGraph.Simulation.Interception.Hosts;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;
using RewriteLoaded = System.Func<string[], System.Func<string, string?>, byte[], byte[], byte[][]>;

namespace SimGraph.Simulation.Interception.Processes;

/// <summary>Calls the copy of the patcher that the build has put beside the patched core library.</summary>
internal static class LateRewriter
{
    private const string Patcher = "SimGraph.InterceptionPatcher";

    private static readonly Lazy<RewriteLoaded> Method = new(Load);

    /// <summary>Returns the new image and its symbols, or nothing if the assembly needs no change.</summary>
    /// <exception cref="NotSupportedException">The assembly cannot be rewritten.</exception>
    public static byte[][] Rewrite(AssemblyLoadContext context, string? path, byte[] image, byte[] symbols) => Method.Value(
        [Path.GetDirectoryName(path) ?? PatchedRuntime.OutputFolder, PatchedRuntime.OutputFolder],
        name => ApplicationName.TryLoad(context, new AssemblyName(name))?.Location, image, symbols);

    // The project may have another version of Mono.Cecil.
    private static RewriteLoaded Load()
    {
        string folder = Path.Join(Path.GetDirectoryName(typeof(object).Assembly.Location), PatchedFiles.PatcherFolder);
        Assembly[] all = Array.ConvertAll(Directory.GetFiles(folder), new AssemblyLoadContext(Patcher).LoadFromAssemblyPath);
        Type images = all.Single(static one => one.GetName().Name == Patcher).GetType($"{Patcher}.AssemblyImages", throwOnError: true)!;
        return RuntimeMembers.Method(images, nameof(RewriteLoaded)).CreateDelegate<RewriteLoaded>();
    }
}
