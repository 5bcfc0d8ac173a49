using System.CommandLine;
using SimGraph.Soak.Commands.Campaigns;
using SimGraph.Soak.Commands.Failures;
using SimGraph.Soak.Commands.Hosted;
using SimGraph.Soak.Commands.Sessions;
using SimGraph.Soak.Commands.Tests;

namespace SimGraph.Soak.Commands.Help;

/// <summary>Sorts the options of a command for its help: the usual ones first, and the rest by topic.</summary>
internal static class OptionGroups
{
    public const string Other = "Other options";

    /// <summary>The commands that are not listed have so few options that they need no groups.</summary>
    private static readonly Dictionary<string, string> Usual = new()
    {
        [TestCommand.Name] = "--faults --generate --route --filter --compose --time",
        [HostCommand.Name] = "--time --seeds --seed --races --keep-going",
        [RunCommand.Name] = "--scenario --assembly --profile --time --seeds",
        [ExploreCommand.Name] = "--strategy --scenario --assembly --profile --time --seeds",
        [SoakCommand.Name] = "--tests --faults --compose --assembly --time --change",
        [ReproCommand.Name] = "--events --picture --until --break --no-build",
    };

    private static readonly (string Title, string Names)[] Topics =
    [
        ("What to run", "--scenario --assembly --machine --shipped --list-tests --no-cache"),
        ("Faults and environment", "--profile --unreliable --start --time-zone --culture --env-file --http-env --allow"),
        ("Checks", "--fail-on --baseline --update-baseline --races --leaks --allow-leak --ignore --duration --twice"),
        ("Histories", "--history"),
        ("Reports", "--markdown --sarif --junit --trx --html --summary --logger --results-directory --artifacts --verbose"),
        ("Seeds and limits", "--seeds --from --cpu-time --jobs --keep-going --shrink-time --run-limit --memory-limit"),
        ("Reproducing one run", "--seed --parallel --until --break --events --no-events --stacks --output --picture --trace"),
        ("Build", "--configuration --framework --property --no-build --no-restore --settings --precompile"),
        ("Search method", "--method --strategy --depth --delays --preemptions --decisions --warm --no-warm"),
        ("Sessions", "--state --on-new --bisect --planted --build"),
        ("Several machines", "--shard --merge --postgres --campaign --lease --reconnect"),
    ];

    public static bool Has(Command command) => Usual.ContainsKey(command.Name);

    /// <summary>Each visible option is in exactly one group.</summary>
    public static IEnumerable<(string Title, Option[] Options)> Of(Command command)
    {
        List<Option> remaining = [.. command.Options.Where(static option => !option.Hidden)];
        foreach ((string title, string names) in Topics.Prepend(("Usual options", Usual[command.Name])))
        {
            Option[] options = [.. names.Split(' ').SelectMany(name => remaining.Where(option => option.Name == name))];
            remaining.RemoveAll(options.Contains);
            if (options is not [])
            {
                yield return (title, options);
            }
        }

        if (remaining is not [])
        {
            yield return (Other, [.. remaining]);
        }
    }
}
