using System.Reflection;
using System.Reflection.Metadata;
using SimGraph.Hosting.Guest.Runtime.Rewriting;

namespace SimGraph.Hosting.Guest.Runtime.Reuse;

// A few assemblies of the framework keep their static fields between runs, and their caches may hold what the user's code has computed.
// System.Text.Json, for example, creates each converter once. A later run would not execute its constructor, and would see its fields as
// an earlier run has left them. Hot reload has the same problem, so an assembly declares a method that clears such caches.
/// <summary>Makes the assemblies that are not reset forget the results of the user's code.</summary>
internal static class FrameworkCaches
{
    private const BindingFlags AnyStatic = BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic;

    /// <param name="assemblies">Those of a process that has not started.</param>
    public static void Clear(IEnumerable<Assembly> assemblies)
    {
        IEnumerable<Assembly> kept = assemblies.Where(static one => !StaticsRewriter.Applies(one.GetName().Name!));
        foreach (var handler in kept.SelectMany(static one => one.GetCustomAttributes<MetadataUpdateHandlerAttribute>()))
        {
            // Null stands for all types.
            handler.HandlerType.GetMethod("ClearCache", AnyStatic, [typeof(Type[])])?.Invoke(null, [null]);
        }
    }
}
