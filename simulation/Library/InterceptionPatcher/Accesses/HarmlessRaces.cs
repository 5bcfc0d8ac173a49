using Mono.Cecil;

namespace SimGraph.InterceptionPatcher.Accesses;

/// <summary>
/// Recognizes <c>[UnconditionalSuppressMessage("SimGraph", "DataRace", Justification = "reason")]</c>, and any attribute of the form
/// <c>[BenignRace("reason")]</c>. A declaration without a reason has no effect.
/// </summary>
internal static class HarmlessRaces
{
    /// <summary>Whether the member is marked, or its property, its type, or the member from which the compiler has generated it.</summary>
    public static bool Covers(IMemberDefinition member)
    {
        if (IsMarked(member))
        {
            return true;
        }

        TypeDefinition? type = member.DeclaringType;
        while (type is { Name: ['<', ..], DeclaringType: { } outer })
        {
            type = outer;
        }

        string? source = member.Name.StartsWith('<') ? member.Name.TrimStart('<').Split('>')[0]
            : member is MethodDefinition { IsGetter: true } or MethodDefinition { IsSetter: true } ? member.Name["get_".Length..] : null;
        return type is not null && (Covers(member.DeclaringType) || (source is not null
            && type.Properties.Concat<IMemberDefinition>(type.Methods).Any(one => one.Name == source && IsMarked(one))));
    }

    private static bool IsMarked(IMemberDefinition member) =>
        member.HasCustomAttributes && member.CustomAttributes.Any(static attribute => !string.IsNullOrWhiteSpace(ReasonOf(attribute)));

    private static string? ReasonOf(CustomAttribute attribute) => attribute.AttributeType.Name switch
    {
        "BenignRaceAttribute" => attribute.ConstructorArguments.FirstOrDefault().Value as string,
        "UnconditionalSuppressMessageAttribute" when attribute.ConstructorArguments is [{ Value: "SimGraph" }, { Value: "DataRace" }] =>
            attribute.Properties.FirstOrDefault(static property => property.Name == "Justification").Argument.Value as string,
        _ => null,
    };
}
