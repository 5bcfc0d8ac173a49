namespace SimGraph.Hosting.Model.Plans;

/// <summary>A text that a plan gives to a program: the value of a variable, an argument, or the address of a health check.</summary>
/// <param name="Owner">The service or the step.</param>
/// <param name="Name">The variable, the option before the argument, or else its position.</param>
/// <param name="Value">The text.</param>
/// <param name="IsVariable">Whether it is an environment variable.</param>
internal sealed record PlanSetting(string Owner, string Name, string Value, bool IsVariable)
{
    private const string AllPrograms = "all";

    public static List<PlanSetting> AllOf(HostedPlan plan)
    {
        List<PlanSetting> all = [];
        Replace(plan, setting =>
        {
            all.Add(setting);
            return setting.Value;
        });
        return all;
    }

    /// <summary>Returns a copy of a plan with another value for each setting.</summary>
    public static HostedPlan Replace(HostedPlan plan, Func<PlanSetting, string> replace)
    {
        Dictionary<string, string> Variables(string owner, IReadOnlyDictionary<string, string> variables) =>
            variables.ToDictionary(static one => one.Key, one => replace(new(owner, one.Key, one.Value, true)), StringComparer.Ordinal);

        string Argument(string owner, IReadOnlyList<string> words, int index)
        {
            if (words[index].Split('=', 2) is [['-', ..] option, var value])
            {
                return $"{option}={replace(new(owner, option, value, false))}";
            }

            bool followsOption = index > 0 && words[index - 1] is ['-', ..] before && !before.Contains('=', StringComparison.Ordinal)
                && !words[index].StartsWith("--", StringComparison.Ordinal);
            return replace(new(owner, followsOption ? words[index - 1] : $"argument {index + 1}", words[index], false));
        }

        HostedProgram? Program(string owner, HostedProgram? program) => program is null ? null : program with
        {
            Environment = Variables(owner, program.Environment),
            Arguments = [.. program.Arguments.Select((_, index) => Argument(owner, program.Arguments, index))],
        };

        HostedService Service(HostedService one) => one with
        {
            Program = Program(one.Name, one.Program)!,
            Upgrade = Program($"{one.Name} upgrade", one.Upgrade),
            Health = one.Health is not { } check ? null : check with
            {
                Address = replace(new(one.Name, "health check", check.Address, false)),
                Command = check.Command?.Select((_, index) => Argument($"{one.Name} health check", check.Command, index)).ToArray(),
            },
        };

        HostedStep Step(HostedStep step) => step with { Program = Program($"{string.Join(' ', step.Targets)} script", step.Program) };

        IEnumerable<string[]> shared = plan.Variables.Select(static text => text.Split('=', 2));
        return plan with
        {
            Variables = [.. shared.Select(one => $"{one[0]}={replace(new(AllPrograms, one[0], one[1], true))}")],
            System = plan.System with
            {
                Environment = Variables(AllPrograms, plan.System.Environment),
                Services = [.. plan.System.Services.Select(Service)],
                Scripts = [.. plan.System.Scripts.Select(script => script with { Steps = [.. script.Steps.Select(Step)] })],
            },
        };
    }
}
