// In another clone, SimGraph uses the recorded relative paths if all exist below the current folder. Otherwise, it prefers each recorded
// absolute path that exists. Paths within arguments and variables stay as they are.

using SimGraph.Hosting.Model.Images;
using SimGraph.Hosting.Model.Programs;

namespace SimGraph.Hosting.Model.Plans;

/// <summary>Lists and replaces the real paths in a plan.</summary>
internal static class PlanPaths
{
    /// <summary>Returns the command of each machine, followed by those that upgrades and scripts start.</summary>
    public static IEnumerable<string> CommandsOf(HostedPlan plan) =>
    [
        .. plan.Machines,
        .. plan.System.Services.Where(static service => service.Upgrade is not null)
            .Select(static service => HostedCommandText.Format(service.Upgrade!.ToCommand($"{service.Name}.upgrade"))),
        .. plan.System.Scripts.SelectMany(static script => script.Steps).Where(static step => step.Program is not null)
            .Select(static step => HostedCommandText.Format(step.Program!.ToCommand($"{string.Join('+', step.Targets)}.script"))),
    ];

    /// <summary>The paths of the programs, without those that only run on services with <see cref="HostedService.IsNative"/>.</summary>
    public static IEnumerable<string> HostedProgramsOf(HostedPlan plan)
    {
        ILookup<bool, HostedService> byIsNative = plan.System.Services.ToLookup(static service => service.IsNative);
        string[] native = [.. byIsNative[true].SelectMany(static service => SystemPlan.MachinesOf(service).Append(service.Name))];
        IEnumerable<HostedStep> steps = plan.System.Scripts.SelectMany(static script => script.Steps);
        return byIsNative[false].SelectMany(static service => new[] { service.Program, service.Upgrade })
            .Concat(steps.Where(step => step.Targets.Except(native).Any()).Select(static step => step.Program))
            .OfType<HostedProgram>().Select(static program => Path.GetFullPath(program.Path));
    }

    /// <param name="plan">The plan to copy.</param>
    /// <param name="program">Replaces the path of a program.</param>
    /// <param name="other">Replaces the path of a working folder, a volume, an archive or a Compose file.</param>
    /// <param name="unpack">Returns the folder of an image; null to keep the paths of programs in images.</param>
    public static HostedPlan Replace(
        HostedPlan plan, Func<string, string> program, Func<string, string> other, Func<ImageRoot, string>? unpack = null)
    {
        HostedProgram? Replaced(HostedProgram? one) => one is null ? null : one with
        {
            Path = one.Root is null ? program(one.Path) : unpack?.Invoke(one.Root) ?? one.Path,
            WorkingFolder = one.WorkingFolder is null ? null : other(one.WorkingFolder),
            Root = one.Root is { Archive: { } archive } root ? root with { Archive = other(archive) } : one.Root,
        };

        HostedService OfService(HostedService service) => service with
        {
            Program = Replaced(service.Program)!,
            Upgrade = Replaced(service.Upgrade),
            Volumes = [.. service.Volumes.Select(volume => volume with { Source = volume.Source is null ? null : other(volume.Source) })],
        };

        HostedScript OfScript(HostedScript script) =>
            script with { Steps = [.. script.Steps.Select(step => step with { Program = Replaced(step.Program) })] };

        return plan with
        {
            System = plan.System with
            {
                Services = [.. plan.System.Services.Select(OfService)],
                Scripts = [.. plan.System.Scripts.Select(OfScript)],
                Files = [.. plan.System.Files.Select(other)],
                VariableFiles = plan.System.VariableFiles?.Select(other).ToArray(),
            },
        };
    }

    /// <summary>
    /// Adapts a recorded plan to another clone. If a folder has all programs and Compose files at their recorded relative paths, the plan
    /// uses those. Otherwise only the paths that no longer exist are looked for there.
    /// </summary>
    public static HostedPlan MoveTo(HostedPlan plan, string folder)
    {
        plan = PlanServers.Relocate(plan);
        if (plan.Folder is not { } recorded || recorded == folder)
        {
            return plan;
        }

        string Moved(string path) => Path.IsPathRooted(path) ? Path.GetFullPath(Path.GetRelativePath(recorded, path), folder) : path;
        List<string> needed = [.. plan.System.Files];
        Replace(plan, Collect, static path => path);
        needed.RemoveAll(path => PlanServers.Of(plan).Any(service => service.Program.Path == path));
        bool isClone = needed.TrueForAll(path => Path.Exists(Moved(path)));
        string Found(string path) => (isClone || !Path.Exists(path)) && Path.Exists(Moved(path)) ? Moved(path) : path;
        return Replace(plan, Found, Found) with { Folder = isClone ? folder : recorded };

        string Collect(string path)
        {
            needed.Add(path);
            return path;
        }
    }
}
