using System.Reflection;
using SimGraph.Hosting.Model.Programs;

namespace SimGraph.Hosting.Guest.Calls;

/// <summary>An assembly that has opened a connection of the test process.</summary>
internal sealed class ClientLibrary(Assembly assembly)
{
    public Assembly Assembly => assembly;

    /// <summary>Whether it has sent something that no caller was waiting for on the same logical stack.</summary>
    public bool HasLoop { get; set; }

    /// <summary>The latest caller for which it has woken other work.</summary>
    public Handover? Latest { get; set; }

    /// <summary>When the background work of another package has last sent a call through it.</summary>
    public TimeSpan? UsedByPackageAt { get; set; }

    /// <summary>Whether other code than the framework has called the library.</summary>
    /// <param name="stack">The methods of a logical stack, innermost first.</param>
    public bool IsCalledIn(IEnumerable<MethodBase> stack) => stack
        .Select(static method => method.Module)
        .SkipWhile(module => module.Assembly != assembly)
        .Any(module => module.Assembly != assembly && !IsOfRuntime(module));

    private static bool IsOfRuntime(Module module) =>
        GuestModules.Contains(module) || module.ScopeName.StartsWith("System.", StringComparison.Ordinal);

    /// <param name="Context">The owner of the caller's work.</param>
    /// <param name="At">When it has woken the other work.</param>
    /// <param name="Origin">Returns its origin. The first call may block.</param>
    internal sealed record Handover(int Context, TimeSpan At, Func<CallOrigin> Origin);
}
