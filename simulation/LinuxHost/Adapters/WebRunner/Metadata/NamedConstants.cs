using System.Reflection;

namespace SimGraph.WebRunner.Metadata;

/// <summary>Suggests texts for an input such as "status" from a type of the application such as <c>OrderStatus</c>.</summary>
internal sealed class NamedConstants(Assembly[] own)
{
    private readonly Type[] _types =
        [.. own.SelectMany(TypesOf).Where(static type => type.IsEnum || type is { IsAbstract: true, IsSealed: true })];

    /// <summary>An administrator reaches the most routes, and a member that stands for no value is usually refused.</summary>
    public static string[] Ordered(IEnumerable<string> names) =>
        [.. names.OrderBy(static name =>
            (!name.StartsWith("Admin", StringComparison.OrdinalIgnoreCase), name is "None" or "Unknown" or "Undefined"))];

    /// <summary>A constant counts only if it spells its own name, so that no password or key is copied into a file.</summary>
    public string[] For(string input, Type? owner)
    {
        string noun = input.Replace("_", string.Empty, StringComparison.Ordinal).TrimEnd('s', 'e');
        return Ordered(
            from type in _types
            let name = type.Name.TrimEnd('s', 'e')
            where noun.Length > 2 && name.EndsWith(noun, StringComparison.OrdinalIgnoreCase)
            orderby owner?.Name.Contains(name[..^noun.Length], StringComparison.Ordinal) != true
            from constant in type.GetFields().Where(static member => member.IsLiteral)
            let text = type.IsEnum ? constant.Name : constant.GetRawConstantValue() as string
            where string.Concat($"{text}".Where(char.IsLetter)).Equals(constant.Name, StringComparison.OrdinalIgnoreCase) || type.IsEnum
            select text);
    }

    public static IEnumerable<Type> TypesOf(Assembly assembly)
    {
        try
        {
            return assembly.GetTypes();
        }
        catch (ReflectionTypeLoadException partial)
        {
            return partial.Types.OfType<Type>();
        }
    }
}
