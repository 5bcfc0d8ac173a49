namespace SimGraph.Hosting.Driver.Systems.Aspire.Inspection;

/// <summary>Reads the annotations of Aspire's resources.</summary>
/// <param name="application">The built <c>DistributedApplication</c>.</param>
internal sealed class ModelReader(AspireObject application)
{
    private readonly ModelValues _values = new(application);

    public AppResource[] Read()
    {
        // A rebuilder is a button of the dashboard.
        AspireObject[] resources = Array.FindAll(_values.Resources, static one => !one.Is("ProjectRebuilderResource"));

        // A callback of one resource may use the address or the password of any other.
        AppResource[] described = Array.ConvertAll(resources, one => Describe(one) with { Endpoints = _values.Allocate(one) });
        Array.ForEach(resources, _values.SetPasswords);
        return [.. resources.Zip(described, Evaluate)];
    }

    public static AppResource Describe(AspireObject resource) =>
        new(resource["Name"].Text!, [.. resource.Classes.Select(static type => type.Name)])
        {
            Parent = resource["Parent"]["Name"].Text,
            Project = resource.Last("IProjectMetadata")["ProjectPath"].Text,
            Image = ImageOf(resource.Last("ContainerImageAnnotation")),
            Command = resource.Is("ExecutableResource") ? resource["Command"].Text : resource["Entrypoint"].Text,
            Aliases =
            [
                .. resource.All("ContainerNameAnnotation").Select(static one => one["Name"].Text!),
                .. resource.All("ContainerNetworkAliasAnnotation").Select(static one => one["Alias"].Text!),
            ],
            Waits = Array.ConvertAll(resource.All("WaitAnnotation"), static one =>
                new AppResource.Wait(one["Resource"]["Name"].Text!, one["WaitType"].Text!, one["ExitCode"].Number ?? 0)),
            HealthChecks = Array.ConvertAll(resource.All("HealthCheckAnnotation"), static one => one["Key"].Text!),
            Mounts = Array.ConvertAll(resource.All("ContainerMountAnnotation"), MountOf),
            Replicas = resource.Last("ReplicaAnnotation")["Replicas"].Number ?? 1,
            StartsExplicitly = resource.All("ExplicitStartupAnnotation") is not [],
            Database = resource["DatabaseName"].Text,
            CreationScript = resource.Last("PostgresCreateDatabaseScriptAnnotation")["Script"].Text
                ?? resource.Last("MySqlCreateDatabaseScriptAnnotation")["Script"].Text,
        };

    private static string? ImageOf(AspireObject image)
    {
        string? registry = image["Registry"].Text is [_, ..] host ? $"{host}/" : null;
        string version = image["SHA256"].Text is { } digest ? $"@sha256:{digest}" : $":{image["Tag"].Text ?? "latest"}";
        return image.Value is null ? null : registry + image["Image"].Text + version;
    }

    private static AppResource.Mount MountOf(AspireObject annotation)
    {
        var mount = new AppResource.Mount(annotation["Target"].Text!) { IsReadOnly = annotation["IsReadOnly"].Value is true };
        string? source = annotation["Source"].Text;
        return annotation["Type"].Text == "BindMount" ? mount with { Source = source } : mount with { Name = source };
    }

    private static IEnumerable<AppResource.Mount> MountsOf(string? folder, AspireObject[] entries) => entries.SelectMany(entry =>
    {
        string path = Path.Join(folder, entry["Name"].Text);
        return entry.Is("ContainerDirectory") ? MountsOf(path, entry["Entries"].Items)
            : [new(path, entry["SourcePath"].Text, entry["Contents"].Text ?? string.Empty) { Mode = (UnixFileMode)entry["Mode"].Value! }];
    });

    // The failure of a callback matters only if its resource becomes part of the system.
    public AppResource Evaluate(AspireObject resource, AppResource described)
    {
        try
        {
            IEnumerable<AppResource.Mount> files = resource.All("ContainerFileSystemCallbackAnnotation")
                .SelectMany(one => MountsOf(one["DestinationPath"].Text, _values.FilesOf(resource, one)));
            return described with
            {
                Variables = _values.VariablesOf(resource),
                Arguments = _values.ArgumentsOf(resource),
                ProfileArguments = described.Project is null ? null : _values.ProfileArgumentsOf(resource),
                Build = resource.All("DockerfileBuildAnnotation").Select(BuildOf).LastOrDefault(),
                Mounts = [.. described.Mounts, .. files.OrderBy(static file => file.Target, StringComparer.Ordinal)],
            };
        }
        catch (Exception failure)
        {
            return described with { Error = failure.GetBaseException().Message };
        }
    }

    private AppResource.ImageBuild BuildOf(AspireObject build) => new(
        build["ContextPath"].Text!, build["DockerfilePath"].Text!, build["Stage"].Text,
        Array.ConvertAll(build["BuildArguments"].Items, one => _values.VariableOf(one["Key"].Text!, one["Value"])));
}
