using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties;

/// <summary>Adds the rule that a correct system follows to a violation.</summary>
internal static class BrokenRules
{
    public static Violation WithRule(this Violation violation, string? rule) =>
        rule is null ? violation : violation.With(SectionKind.Context, $"Rule: {rule}");

    public static void Fail(this World world, ViolationClass violationClass, string name, string message, string? rule) =>
        world.Fail(new Violation(violationClass, name, message).WithRule(rule));
}
