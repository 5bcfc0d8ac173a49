using System.Globalization;
using System.Reflection;

namespace SimGraph.Simulation.Exploration.Shrinking;

/// <summary>Formats type names for C# code that imports their namespaces. An ambiguous name is fully qualified.</summary>
internal sealed class TypeNames
{
    private readonly SortedDictionary<string, Assembly> _namespaces = new(StringComparer.Ordinal);

    /// <param name="imported">Types from the namespaces that the code always imports.</param>
    public TypeNames(params Type[] imported)
    {
        foreach (Type type in imported)
        {
            _namespaces.TryAdd(type.Namespace!, type.Assembly);
        }
    }

    public IEnumerable<string> Namespaces => _namespaces.Keys;

    /// <summary>Returns the name of a type, which must not be a pointer or a type parameter.</summary>
    public string NameOf(Type type)
    {
        if (type.GetElementType() is { } item)
        {
            return $"{NameOf(item)}[{new string(',', type.GetArrayRank() - 1)}]";
        }

        var arguments = new Queue<Type>(type.GetGenericArguments());
        string name = string.Join('.', Outermost(type).Select(part => OwnName(part, arguments)));
        return $"{PrefixOf(type)}{name}";
    }

    /// <summary>The enclosing types, outermost first, followed by the type itself.</summary>
    private static IEnumerable<Type> Outermost(Type type) => type.DeclaringType is { } outer ? Outermost(outer).Append(type) : [type];

    /// <summary>A nested type lists the type arguments of its enclosing types before its own.</summary>
    private string OwnName(Type part, Queue<Type> arguments)
    {
        string[] name = part.Name.Split('`');
        int count = name.Length == 1 ? 0 : int.Parse(name[1], CultureInfo.InvariantCulture);
        string own = string.Join(", ", Enumerable.Range(0, count).Select(_ => NameOf(arguments.Dequeue())));
        return count == 0 ? name[0] : $"{name[0]}<{own}>";
    }

    private string PrefixOf(Type type)
    {
        if (type.Namespace is not { } own)
        {
            return "global::";
        }

        string first = Outermost(type).First().Name;
        if (_namespaces.Any(other => other.Key != own && other.Value.GetType($"{other.Key}.{first}") is not null))
        {
            return $"global::{own}.";
        }

        _namespaces.TryAdd(own, type.Assembly);
        return string.Empty;
    }
}
