using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.Loader;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Rewriting;
using SimGraph.Hosting.Guest.Runtime.Threads;

namespace SimGraph.Hosting.Guest.Runtime.Reuse;

/// <summary>Finds the types for which the aliases of <see cref="FieldAccessors"/> stand.</summary>
internal static class TypeAliases
{
    private static readonly ConditionalWeakTable<Type, Type?> Owners = [];

    /// <summary>Returns any other type unchanged.</summary>
    public static Type? Resolve(Type type)
    {
        using AllocationMeter.Exclusion excluded = AllocationMeter.Exclude();
        if (!type.Name.StartsWith(FieldAccessors.AliasPrefix, StringComparison.Ordinal))
        {
            return type;
        }

        return Owners.GetValue(type, static alias => Caller.Unsimulated(() => FindOwner(alias)));
    }

    // The runtime has already resolved the same name for the accessor, so its assemblies are loaded.
    private static Type? FindOwner(Type alias)
    {
        string owner = (string)alias.GetField(FieldAccessors.OwnerName)!.GetRawConstantValue()!;
        AssemblyLoadContext context = AssemblyLoadContext.GetLoadContext(alias.Assembly)!;
        Type? type = Type.GetType(owner, context.LoadFromAssemblyName, (assembly, name, _) => FindPart(alias, assembly, name));
        return type is { IsByRef: true } ? type.GetElementType() : type;
    }

    private static Type? FindPart(Type alias, Assembly? assembly, string name)
    {
        if (name.StartsWith('!'))
        {
            Type[] parameters = alias.GetGenericTypeDefinition().GetGenericArguments();
            return alias.GenericTypeArguments[Array.FindIndex(parameters, parameter => parameter.Name == name)];
        }

        return (assembly ?? alias.Assembly).GetType(name) ?? typeof(object).Assembly.GetType(name);
    }
}
