using SimGraph.Hosting.Driver.Builds;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Suites.Driver.Builds;

/// <summary>Builds the tests of a recording again. The build is incremental, because only MSBuild knows all sources of a project.</summary>
internal static class RecordedBuild
{
    public static TestSource SourceOf(BuiltTests built, TestPlan plan)
    {
        SecretValues secrets = new PlanSecrets([plan]).Values;
        BuildOptions options = built.Options;
        string[] properties = [.. options.Properties.Where(property => Secrets.Hide(secrets.Hide(property)) == property)];
        string path = Path.GetRelativePath(plan.Folder!, built.Source);
        return new TestSource(path, options.Configuration ?? BuildOptions.Release, options.Framework, properties);
    }

    /// <summary>Returns the plan with the built assembly. A plan without tests or without a project is returned unchanged.</summary>
    /// <param name="plan">The plan, with its recorded paths.</param>
    /// <param name="folder">The current folder, whose project is preferred because it may be another clone.</param>
    /// <param name="progress">Receives a message before the build, or about its absence.</param>
    /// <param name="cancellation">Cancels the build.</param>
    /// <exception cref="UsageException">The project does not build.</exception>
    public static TestPlan Run(TestPlan plan, string folder, Action<string> progress, CancellationToken cancellation)
    {
        if (plan.WorkloadPath() is not { } assembly)
        {
            return plan;
        }

        if ((Find(plan, folder) ?? Find(plan, plan.Folder ?? folder)) is not { } source)
        {
            progress($"{Path.GetFileName(assembly)} runs as it was last built, because the recording names no project that exists here.");
            return plan;
        }

        var options =
            new BuildOptions { Configuration = source.Configuration, Framework = source.Framework, Properties = source.Properties };
        string built = new TestProjects(options, progress).Build([source.Path], cancellation)[0].Assembly;

        // The plan keeps the paths of its own folder, so that all of them move to another clone together.
        string root = Find(plan, folder) is null ? plan.Folder! : folder;
        built = Path.GetFullPath(Path.GetRelativePath(root, built), plan.Folder ?? folder);
        return (TestPlan)PlanPaths.Replace(
            plan,
            program => program == assembly ? built : program,
            other => other == Path.GetDirectoryName(assembly) ? Path.GetDirectoryName(built)! : other);
    }

    private static TestSource? Find(TestPlan plan, string root)
    {
        if (plan.Source is not { } source)
        {
            return Guess(Path.GetFullPath(Path.GetRelativePath(plan.Folder ?? root, plan.WorkloadPath()!), root));
        }

        string project = Path.GetFullPath(source.Path, root);
        return ProjectBuild.IsProject(project) && File.Exists(project) ? source with { Path = project } : null;
    }

    // An older recording has only the assembly, which the SDK puts below its project by default.
    private static TestSource? Guess(string assembly)
    {
        if (assembly.Split('/') is not [.. var above, "bin", var configuration, var framework, _])
        {
            return null;
        }

        string folder = string.Join('/', above);
        string[] projects = Directory.Exists(folder) ? Array.FindAll(Directory.GetFiles(folder), ProjectBuild.IsProject) : [];
        return projects is [var project] ? new TestSource(project, configuration, framework, []) : null;
    }
}
