using SimGraph.Rules.Hooks;

namespace SimGraph.Hosting.Model.Hooks;

/// <summary>
/// The hooks into Aspire: the model of an AppHost, and the orchestrator that SimGraph replaces in tests. A member is required from the
/// first tried version that has it.
/// </summary>
internal static class AspireHooks
{
    internal const string Library = "Aspire.Hosting";

    private static readonly LibraryHook Model = new(Library, HookScope.Tests | HookScope.AppHosts, "a part of the model of the AppHost");
    private static readonly LibraryHook Tests = new(Library, HookScope.Tests, "the resources of an AppHost in tests");
    private static readonly LibraryHook Files = Model with { Since = new(9, 5) };
    private static readonly LibraryHook Postgres = Model with { Assembly = $"{Library}.PostgreSQL", Trigger = Library };

    public static readonly LibraryHook[] OfResources =
    [
        Model.Text(Library),
        Model.Text("DistributedApplicationBuilt"),
        Model.Text("DistributedApplicationBuilderConstructing"),
        Of("DistributedApplicationOptions").Value("DisableDashboard"),
        Of("DistributedApplication").Value("Services"),
        Of("DistributedApplicationExecutionContext"),
        Of("DistributedApplicationModel").Value("Resources"),
        .. Of("IResource").Values("Name", "Annotations"),
        Of("IResourceWithParent").Value("Parent"),
        Of("IResourceBuilder`1").Value("Resource"),
        Of("ProjectResource"),
        Of("IProjectMetadata").Value("ProjectPath"),
        Of("ExecutableResource").Value("Command"),
        Of("ContainerResource").Value("Entrypoint"),
        Of("ContainerResource").Value("ShellExecution") with { Since = new(13, 4) },
        .. Of("ContainerImageAnnotation").Values("Registry", "Image", "Tag", "SHA256"),
        Of("ContainerNameAnnotation").Value("Name"),
        Of("ContainerNetworkAliasAnnotation").Value("Alias") with { Since = new(13, 4) },
        .. Of("WaitAnnotation").Values("Resource", "WaitType", "ExitCode"),
        Of("HealthCheckAnnotation").Value("Key"),
        .. Of("ContainerMountAnnotation").Values("Source", "Target", "Type", "IsReadOnly"),
        Of("ReplicaAnnotation").Value("Replicas"),
        Of("ExplicitStartupAnnotation"),
        .. Of("DockerfileBuildAnnotation").Values("ContextPath", "DockerfilePath", "Stage", "BuildArguments"),
        .. Of("EndpointAnnotation").Values("Name", "UriScheme", "Port", "TargetPort", "IsProxied", "AllocatedEndpoint"),
        Of("EndpointAnnotation").Value("AllAllocatedEndpoints") with { Since = new(13, 4) },
        Of("EndpointAnnotation").Value("TlsEnabled") with { Since = new(13, 4) },
        Of("KnownNetworkIdentifiers") with { Since = new(13, 4) },
        Of("NetworkEndpointSnapshot").Value("NetworkID") with { Since = new(13, 4) },
        Of("NetworkEndpointSnapshot").Value("Snapshot") with { Since = new(13, 4) },
        Of("ValueSnapshot`1").CalledWithArguments("SetValue") with { Since = new(13, 4) },
        Of("AllocatedEndpoint"),
    ];

    public static readonly LibraryHook[] OfValues =
    [
        Of("IValueProvider").CalledWithArguments("GetValueAsync"),
        Of("IValueWithReferences").Value("References"),
        Of("IResourceWithConnectionString").Value("ConnectionStringExpression"),
        Of("ParameterResource").Value("Default"),
        .. Of("GenerateParameterDefault").Values(
            "MinLength", "Lower", "Upper", "Numeric", "Special", "MinLower", "MinUpper", "MinNumeric", "MinSpecial"),
        Of("EnvironmentCallbackAnnotation").Value("Callback"),
        Of("EnvironmentCallbackContext").Value("ExecutionContext"),
        Of("CommandLineArgsCallbackAnnotation").Value("Callback"),
        Of("CommandLineArgsCallbackContext"),
        Of("OtlpExporterAnnotation") with { Since = new(9, 5) },
        Of("LaunchProfileExtensions").CalledWithArguments("GetEffectiveLaunchProfile") with { Parameters = (2, 2) },
        Of("NamedLaunchProfile").Value("LaunchProfile"),
        Of("LaunchProfile").Value("CommandLineArgs"),
        .. Of("ContainerFileSystemCallbackAnnotation", Files).Values("DestinationPath", "Callback"),
        Of("ContainerFileSystemCallbackContext", Files).Value("Model"),
        Of("ContainerFileSystemCallbackContext", Files).Value("Services", "ServiceProvider"),
        .. Of("ContainerFile", Files).Values("Name", "Mode", "Contents"),
        Of("ContainerFile").Value("SourcePath") with { Since = new(9, 5) },
        Of("ContainerDirectory", Files).Value("Entries"),
    ];

    public static readonly LibraryHook[] OfTests =
    [
        Tests.Text("DistributedApplicationBuilding"),
        Tests.Text("Waiting for resource '"),
        Of("Dcp.IDcpExecutor", Tests),
        Of("Dcp.DcpExecutorEvents", Tests).CalledWithArguments("PublishAsync"),
        Of("Dcp.ResourceStatus", Tests),
        Of("Dcp.OnResourcesPreparedContext", Tests),
        Of("Dcp.OnResourceStartingContext", Tests),
        Of("Dcp.OnResourceChangedContext", Tests),
        Of("Dcp.OnResourceFailedToStartContext", Tests),
        Of("Dcp.OnConnectionStringAvailableContext", Tests) with { Since = new(13, 4) },
        Of("Eventing.IDistributedApplicationEventing", Tests).CalledWithArguments("PublishAsync"),
        Of("Health.ResourceHealthCheckService", Tests),
        Of("Orchestrator.ApplicationOrchestrator", Tests),
        Of("ResourceNotificationService", Tests),
        Of("ResourceStateSnapshot", Tests),
        Of("CustomResourceSnapshot", Tests).Value("State"),
        Of("DcpInstancesAnnotation", Tests).Value("Instances"),
        Of("AfterResourcesCreatedEvent", Tests),
        Of("ResourceEndpointsAllocatedEvent", Tests) with { Since = new(9, 5) },
    ];

    public static readonly LibraryHook[] OfDatabases =
    [
        Of("PostgresDatabaseResource", Postgres).Value("DatabaseName"),
        Of("Postgres.PostgresCreateDatabaseScriptAnnotation", Postgres).Value("Script") with { Since = new(13, 4) },
    ];

    // Most types are recognized by their short names, in either of these namespaces.
    private static LibraryHook Of(string type, LibraryHook? part = null) =>
        (part ?? Model).In($"{Library}.ApplicationModel.{type}", $"{Library}.{type}");
}
