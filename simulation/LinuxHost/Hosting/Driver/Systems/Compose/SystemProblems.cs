using System.Text.Json;
using SimGraph.Hosting.Driver.Systems.Compose.Documents;
using SimGraph.Hosting.Driver.Systems.Compose.Syntax;
using SimGraph.Hosting.Model.Description;
using SimGraph.Hosting.Model.Plans;

namespace SimGraph.Hosting.Driver.Systems.Compose;

/// <summary>Validates a system that was read from Compose files, and adds the file and line to a problem.</summary>
internal static class SystemProblems
{
    /// <param name="system">The result of reading.</param>
    /// <param name="project">The merged files.</param>
    /// <param name="steps">The place of each step of a script.</param>
    public static void Check(HostedSystem system, ComposeNode project, IReadOnlyDictionary<HostedStep, ComposeNode> steps)
    {
        try
        {
            SystemValidation.Check(system);
            FaultValidation.Check(system);
        }
        catch (InvalidSystemException problem)
        {
            ComposeNode owner = (problem.Service is { } name ? project["services"]?[name] : project[ComposeKeys.Extension]) ?? project;
            ComposeNode? place = problem.Step is { } step ? steps[step]
                : KeysOf(problem.Member).Select(key => owner[key]).FirstOrDefault(static node => node is not null);
            throw (place ?? owner).Error(problem.Message);
        }
    }

    private static string[] KeysOf(string member) => member switch
    {
        nameof(HostedService.Aliases) => ["hostname", "container_name", "networks"],
        nameof(HostedService.DependsOn) => ["depends_on", "links"],
        nameof(HostedService.Health) => ["healthcheck"],
        nameof(HostedService.StopTimeout) => ["stop_grace_period"],
        nameof(HostedService.StartsOnDemand) or nameof(HostedService.StandbyOf) => [ComposeKeys.Extension],
        _ => [JsonNamingPolicy.KebabCaseLower.ConvertName(member)],
    };
}
