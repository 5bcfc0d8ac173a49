using System.Reflection;
using System.Runtime.Loader;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;
using RewriteLoaded = System.Func<string[], System.Func<string, string?>, byte[], byte[], bool, bool, byte[][]>;

namespace SimGraph.Simulation.Interception.Programs;

/// <summary>Calls the copy of the patcher that the build has put beside the patched core library.</summary>
internal static class LateRewriter
{
    private const string Patcher = "SimGraph.InterceptionPatcher";

    // The project may have another version of Mono.Cecil.
    private static readonly Lazy<Assembly> Loaded = new(static () => Array
        .ConvertAll(Directory.GetFiles(Folder), new AssemblyLoadContext(Patcher).LoadFromAssemblyPath)
        .Single(static one => one.GetName().Name == Patcher));

    public static string Folder => Path.Join(Path.GetDirectoryName(typeof(object).Assembly.Location), PatchedFiles.PatcherFolder);

    /// <summary>Returns the new image and its symbols, or nothing if the assembly needs no change.</summary>
    /// <param name="folders">Where the assemblies that it uses are, besides those of .NET.</param>
    /// <param name="locate">Returns the file of one that is not there, or null.</param>
    /// <param name="image">The assembly.</param>
    /// <param name="symbols">Its file of symbols, or nothing.</param>
    /// <param name="isOfProgram">Whether a built program has it, so that even an assembly of SimGraph is not the simulator's.</param>
    /// <param name="isOwn">Whether it is the user's code.</param>
    /// <exception cref="NotSupportedException">The assembly cannot be rewritten.</exception>
    public static byte[][] Rewrite(
        string[] folders, Func<string, string?> locate, byte[] image, byte[] symbols, bool isOfProgram, bool isOwn = false) =>
        Bind<RewriteLoaded>("AssemblyImages", nameof(RewriteLoaded))(folders, locate, image, symbols, isOfProgram, isOwn);

    /// <summary>Returns a static method of the patcher.</summary>
    public static T Bind<T>(string type, string method)
        where T : Delegate =>
        RuntimeMembers.Method(Loaded.Value.GetType($"{Patcher}.{type}", throwOnError: true)!, method).CreateDelegate<T>();
}
