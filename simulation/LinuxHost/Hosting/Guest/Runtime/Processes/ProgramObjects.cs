using System.Reflection;
using SimGraph.Rules.Hooks;

namespace SimGraph.Hosting.Guest.Runtime.Processes;

/// <summary>Calls the methods of a program's objects by their names, on a thread of that program.</summary>
internal static class ProgramObjects
{
    /// <summary>Calls a method without parameters of the object's interfaces or class. Returns null if there is none.</summary>
    public static object? Call(object? target, string name) => target is null ? null : Invoke(
        Caller.Unsimulated(() => target.GetType().GetInterfaces().Append(target.GetType())
            .Select(type => type.GetMethod(name, genericParameterCount: 0, Members.OfInstance, []))
            .FirstOrDefault(static method => method is not null)),
        target, []);

    public static object? Invoke(MethodBase? method, object target, object?[] arguments) =>
        method?.Invoke(target, BindingFlags.DoNotWrapExceptions, binder: null, arguments, culture: null);
}
