using System.CommandLine;
using SimGraph.Properties;
using SimGraph.Simulation.Linearizability;
using SimGraph.Soak.Results;

namespace SimGraph.Soak.Commands.Histories;

/// <summary><c>simgraph check</c>: checks histories that were recorded elsewhere, or by <c>repro --history</c>.</summary>
internal static class CheckCommand
{
    public const string Name = "check";

    private const string Description =
        """
        Reports whether histories are linearizable (docs/reference/histories.md). Exit codes: 0 all are, 2 one is not, 3 one is
        unclear within the limits and none is known not to be,
        1 a file cannot be read.
        """;

    private const int MemoryDefaultMebibytes = 1024;

    public static Example[] Examples { get; } =
    [
        new("simgraph check --model register etcd_*.log", "Jepsen logs of one register"),
        new("simgraph check --model kv bad.txt --picture bad.html", "draw why it is not linearizable"),
        new(
            "simgraph repro 42 --no-events --history h.txt && simgraph check --model graph h.txt",
            "the history of the clients of seed 42"),
    ];

    public static Command Create(Terminal terminal)
    {
        string names = string.Join('|', HistoryCatalog.All.Select(static model => model.Name));
        var files = new Argument<string[]>("FILE") { Description = "Histories; - is standard input.", Arity = ArgumentArity.OneOrMore };
        var model = new Option<string>("--model")
        {
            Description = $"What the objects are: "
                + $"{string.Join("; ", HistoryCatalog.All.Select(static model => $"{model.Name} ({model.Description})"))}.",
            HelpName = names,
            Required = true,
        };
        var limit = new Option<TimeSpan>("--time-limit")
        {
            Description = "Time limit for each file; a history that is not decided by then is 'unknown'.",
            HelpName = "TIME",
            DefaultValueFactory = static _ => TimeSpan.FromSeconds(60),
            CustomParser = static result => Parsing.Duration(result, "--time-limit"),
        };
        var memory = new Option<int>("--memory")
        {
            Description = "Memory limit of a search, in MiB; a history that is not decided by then is 'unknown'.",
            HelpName = "MIB",
            DefaultValueFactory = static _ => MemoryDefaultMebibytes,
            CustomParser = static result => Parsing.Number(result, "--memory", 1, 1 << 20),
        };
        var picture = new Option<string?>("--picture")
        {
            Description = "Write a page that explains the first history that is not linearizable.",
            HelpName = "FILE.html",
        };
        var command = new Command(Name, Description) { files, model, limit, memory, picture };
        command.SetAction(parsed =>
        {
            string wanted = parsed.GetRequiredValue(model);
            HistoryModel found = HistoryCatalog.All.FirstOrDefault(known => known.Name == wanted)
                ?? throw new UsageException(
                    $"--model: there is no '{wanted}'; there are: {names.Replace("|", ", ", StringComparison.Ordinal)}");
            Parsing.RequireWritable((picture.Name, parsed.GetValue(picture)));
            RunExports.RemoveEarlier(parsed.GetValue(picture));
            var check = new HistoryFileCheck(found, parsed.GetValue(limit), parsed.GetValue(memory) * (1L << 20), terminal);
            return check.Run(parsed.GetRequiredValue(files), parsed.GetValue(picture));
        });
        return command;
    }
}
