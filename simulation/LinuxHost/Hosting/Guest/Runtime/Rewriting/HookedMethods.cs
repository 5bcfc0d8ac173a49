using Mono.Cecil;
using SimGraph.Hosting.Model.Hooks;
using SimGraph.Rules.Hooks;

namespace SimGraph.Hosting.Guest.Runtime.Rewriting;

/// <summary>Finds the methods into which a rewriter inserts code. <see cref="HookGaps"/> reports those that a library lacks.</summary>
internal static class HookedMethods
{
    /// <summary>Returns all overloads; none if the module is another library.</summary>
    public static MethodDefinition[] In(ModuleDefinition module, params LibraryHook[] hooks) =>
    [
        .. from hook in hooks
           from name in hook.Types
           from method in module.GetType(name)?.Methods ?? []
           where method.HasBody && method.IsStatic == hook.IsStatic && hook.IsNameOf(method.Name)
           where method.Parameters.Count >= hook.Parameters.Min && method.Parameters.Count <= hook.Parameters.Max
           select method,
    ];
}
