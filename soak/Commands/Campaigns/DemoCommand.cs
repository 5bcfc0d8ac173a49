using System.CommandLine;
using SimGraph.Soak.Commands.Arguments;
using SimGraph.Soak.Demo;

namespace SimGraph.Soak.Commands.Campaigns;

/// <summary><c>simgraph demo</c>: shows the way from a failing seed to a repaired bug.</summary>
internal static class DemoCommand
{
    public const string Name = "demo";

    private const string Description =
        "Finds a planted bug in a small lock service, shrinks and explains the failure, and tests the repaired service. "
            + "The exit code is 0, because the failure is expected.";

    public static Example[] Examples { get; } =
    [
        new("simgraph demo", "takes a few seconds, and writes artifacts/demo.html"),
        new("simgraph demo --from 1000", "find the bug with other seeds"),
        new("simgraph run --scenario demo", "the same bug, as `run` reports it"),
        new("simgraph run --scenario demo-repaired", "test the repaired service for 30 seconds"),
    ];

    public static Command Create(Terminal terminal)
    {
        Option<ulong> from = CampaignArguments.From();
        Option<string> artifacts = CampaignArguments.Artifacts("The folder for the recording and the page of the failure.");
        var command = new Command(Name, Description) { from, artifacts };
        command.SetAction(parsed =>
        {
            ulong first = parsed.GetValue(from);
            if (first > ulong.MaxValue - DemoTour.Seeds)
            {
                throw new UsageException($"--from: {DemoTour.Seeds} seeds from {first} go beyond the largest seed");
            }

            string folder = parsed.GetRequiredValue(artifacts);
            RequireWritable(folder);
            return new DemoTour(first, folder, terminal).Run();
        });
        return command;
    }

    private static void RequireWritable(string folder)
    {
        try
        {
            Directory.CreateDirectory(folder);
            File.Create(Path.Join(folder, Path.GetRandomFileName()), bufferSize: 1, FileOptions.DeleteOnClose).Dispose();
        }
        catch (Exception exception)
            when (exception is IOException or UnauthorizedAccessException or ArgumentException or NotSupportedException)
        {
            throw new UsageException($"the folder '{folder}' cannot be written; choose another with --artifacts DIR: {exception.Message}");
        }
    }
}
