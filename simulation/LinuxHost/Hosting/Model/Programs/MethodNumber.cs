using System.Text.RegularExpressions;
using Mono.Cecil;
using SimGraph.Simulation.Choices;

namespace SimGraph.Hosting.Model.Programs;

/// <summary>Numbers the user's methods by their names, so that an edit elsewhere changes no number. Some methods share one.</summary>
internal static partial class MethodNumber
{
    /// <summary>All numbers are below this.</summary>
    public const int Count = 1 << 20;

    // The position of a method in its class, as the 3 in <PayAsync>d__3, <Map>b__3_1, <>c__DisplayClass3_0 and <Main>g__Local|3_1.
    [GeneratedRegex(@"(?<=>d__|>c__DisplayClass)\d+|(?<=>[b9]__|\|)\d+(?=_)", RegexOptions.CultureInvariant)]
    private static partial Regex Position { get; }

    // The compiler numbers these across the assembly, as the 4 in <>f__AnonymousType4`2.
    [GeneratedRegex(@"<>f__AnonymousType\d+(`\d+)?", RegexOptions.CultureInvariant)]
    private static partial Regex AnonymousType { get; }

    public static int Of(MethodDefinition method) =>
        (int)(StableHash.Of($"{StableNameOf(method.DeclaringType)}.{WithoutPositions(method.Name)}") % Count);

    /// <summary>Returns the full name without positions. An anonymous type is named by its assembly and its properties.</summary>
    public static string StableNameOf(MemberReference member) => AnonymousType.Replace(WithoutPositions(member.FullName), found =>
        member.Module?.GetType(found.Value) is { } type
            ? $"{type.Module.Name}{{{string.Join(',', type.Properties.Select(static property => property.Name))}}}"
            : found.Value);

    /// <summary>Removes from the names that the compiler generates what changes if a method is added above them.</summary>
    public static string WithoutPositions(string name) => Position.Replace(name, string.Empty);
}
