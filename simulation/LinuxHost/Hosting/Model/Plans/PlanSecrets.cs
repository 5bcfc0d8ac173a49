using System.Collections;
using System.Text.RegularExpressions;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Model.Plans;

/// <summary>Finds the secret settings of plans, and replaces them with references to variables, as docs/formats.md describes.</summary>
internal sealed partial class PlanSecrets
{
    private const int FileBytesMax = 1 << 16;

    private readonly IReadOnlyDictionary<string, string> _environment;
    private readonly PlanSetting[] _settings;

    /// <param name="plans">Plans with their values.</param>
    /// <param name="environment">Null for the variables of this process.</param>
    public PlanSecrets(IReadOnlyList<HostedPlan> plans, IReadOnlyDictionary<string, string>? environment = null)
    {
        _environment = environment ?? Environment.GetEnvironmentVariables().Cast<DictionaryEntry>()
            .ToDictionary(static one => (string)one.Key, static one => (string)one.Value!, StringComparer.Ordinal);
        _settings = [.. plans.SelectMany(PlanSetting.AllOf)];
        HostedService[] services = [.. plans.SelectMany(static plan => plan.System.Services)];
        IEnumerable<string> values =
        [
            .. _settings.SelectMany(static one => SecretValues.In(one.Name, one.Value)),
            .. _environment.SelectMany(static one => SecretValues.In(one.Key, one.Value)),
            .. services.SelectMany(static one => one.Volumes)
                .Where(static one => one.Target.StartsWith("/run/secrets/", StringComparison.Ordinal))
                .SelectMany(static one => LinesOf(one.Source)),
        ];
        string[] names = [.. services.SelectMany(static one => new[] { one.Name, Path.GetFileName(one.Program.Path) })];
        Values = new SecretValues(values, names).WithFiles(plans.SelectMany(static plan => HostedSecrets.FilesOf(plan.System)).Distinct());
    }

    /// <summary>Matches what <see cref="Conceal"/> writes. The groups are the name of the variable and the check of its value.</summary>
    [GeneratedRegex(@"\$\{secret (\w+) ([0-9a-f]{2})\}")]
    public static partial Regex Reference { get; }

    public SecretValues Values { get; }

    public HostedPlan Conceal(HostedPlan plan)
    {
        plan = PlanSetting.Replace(plan, one => IsSecret(one) ? RecordedPlan.ReferenceTo(VariableOf(one), one.Value) : one.Value);
        plan = plan.Hide(Values);
        return plan with { System = plan.System with { Notes = [.. plan.System.Notes.Select(note => Secrets.Hide(Values.Hide(note)))] } };
    }

    /// <summary>Takes each value from the same setting of this instance's plans, or from the environment.</summary>
    /// <param name="plan">A recorded plan.</param>
    /// <param name="changed">Receives the names of the variables whose values are not the recorded ones.</param>
    /// <exception cref="UsageException">A value is missing.</exception>
    public HostedPlan Reveal(HostedPlan plan, ICollection<string>? changed = null)
    {
        var missing = new SortedDictionary<string, string>(StringComparer.Ordinal);
        HostedPlan revealed = PlanSetting.Replace(plan, ValueOf);
        return missing.Count == 0 ? revealed : throw new UsageException(
            $"a recording has no secret values; set these environment variables as in the recorded run:{string.Concat(missing.Values)}");

        string ValueOf(PlanSetting setting)
        {
            if (Reference.Match(setting.Value) is not { Success: true, Groups: [_, { Value: var name }, { Value: var check }] })
            {
                return setting.Value;
            }

            PlanSetting[] same = Array.FindAll(_settings, one => one with { Value = setting.Value } == setting);
            string? given = _environment.GetValueOrDefault(name);
            string?[] candidates = [.. same.Select(static one => one.Value), given];
            if (candidates.FirstOrDefault(one => one is [_, ..] && RecordedPlan.CheckOf(one) == check) is { } equal)
            {
                return equal;
            }

            string? other = Array.Find(same, IsSecret)?.Value ?? given;
            if (string.IsNullOrEmpty(other))
            {
                missing.TryAdd(name, $"\n  {name}, for '{setting.Name}' of {setting.Owner}");
            }

            changed?.Add(name);
            return other ?? string.Empty;
        }
    }

    // A mounted secret may be binary.
    private static string[] LinesOf(string? path)
    {
        try
        {
            return File.Exists(path) && new FileInfo(path).Length is > 0 and <= FileBytesMax ? File.ReadAllLines(path) : [];
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            // The programs cannot read it either.
            return [];
        }
    }

    private static string ShellNameOf(string name) =>
        (name is [>= '0' and <= '9', ..] ? "_" : null) + string.Concat(name.Select(static c => char.IsAsciiLetterOrDigit(c) ? c : '_'));

    private bool IsSecret(PlanSetting one) => SecretValues.In(one.Name, one.Value).Any() || Values.Hide(one.Value) != one.Value;

    // The variable that has the value now is the one that the user will set again.
    private string VariableOf(PlanSetting setting)
    {
        string[] holders = [.. _environment.Keys.Where(name => _environment[name] == setting.Value && name == ShellNameOf(name))];
        if (holders is not [] && !holders.Contains(setting.Name) && SecretValues.IsDistinctive(setting.Value))
        {
            return holders.Min(StringComparer.Ordinal)!;
        }

        PlanSetting[] namesakes = Array.FindAll(_settings, one => one.Name == setting.Name);
        if (setting.IsVariable && namesakes.All(one => one.Value == setting.Value))
        {
            return ShellNameOf(setting.Name);
        }

        int earlier = namesakes.Where(one => one.Owner == setting.Owner).TakeWhile(one => one != setting).Count();
        return ShellNameOf($"{setting.Owner}_{setting.Name.TrimStart('-')}{(earlier > 0 ? $"_{earlier + 1}" : null)}").ToUpperInvariant();
    }
}
