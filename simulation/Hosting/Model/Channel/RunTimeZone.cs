namespace SimGraph.Hosting.Model.Channel;

/// <summary>Sets the variable <c>TZ</c> for each run, so that seeds with another time zone need no warm process of their own.</summary>
internal sealed class RunTimeZone
{
    private const string Name = "TZ";

    private readonly string? _inherited = Environment.GetEnvironmentVariable(Name);

    public static bool IsSetBy(string variable) => variable.StartsWith($"{Name}=", StringComparison.Ordinal);

    public void Apply(IEnumerable<string> variables) =>
        Environment.SetEnvironmentVariable(Name, variables.LastOrDefault(IsSetBy)?[(Name.Length + 1)..] ?? _inherited);
}
