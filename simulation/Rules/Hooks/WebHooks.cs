namespace SimGraph.Rules.Hooks;

/// <summary>The hooks into ASP.NET Core, its test host, gRPC and SignalR.</summary>
internal static class WebHooks
{
    internal const string Requests = "the requests to a host, under --faults";
    internal const string TestHost = $"{Web}.TestHost";

    private const string Web = "Microsoft.AspNetCore";
    private const string Hosting = $"{Web}.Hosting";
    private const string Grpc = "Grpc.AspNetCore.Server";
    private const string SignalR = $"{Web}.SignalR";
    private const string NewHosts = "restarts, crashes and replicas of a host, under --faults";

    private static readonly LibraryHook Factory =
        new LibraryHook($"{Web}.Mvc.Testing", HookScope.Tests, NewHosts).In($"{Web}.Mvc.Testing.WebApplicationFactory`1");

    private static readonly LibraryHook Server = new LibraryHook(TestHost, HookScope.Tests, NewHosts).In($"{TestHost}.TestServer");

    private static readonly LibraryHook Handlers = new(Hosting, HookScope.Runs, "the exceptions of request handlers");
    private static readonly LibraryHook Http = Handlers with { Assembly = $"{Web}.Http.Abstractions", Trigger = Hosting };
    private static readonly LibraryHook Connections = Http with { Assembly = $"{Web}.Connections.Abstractions" };
    private static readonly LibraryHook Pages = Handlers with { Assembly = $"{Web}.Diagnostics" };
    private static readonly LibraryHook GrpcErrors = new(Grpc, HookScope.Runs, "the exceptions of gRPC methods");
    private static readonly LibraryHook GrpcCalls = new(Grpc, HookScope.Tests, "unary gRPC calls, under --faults");
    private static readonly LibraryHook HubErrors = new($"{SignalR}.Core", HookScope.Runs, "the exceptions of hub methods");

    public static readonly LibraryHook StartHost = Factory.Rewritten("ConfigureHostBuilder");
    public static readonly LibraryHook DeriveFactory = Factory.CalledWithArguments("WithWebHostBuilder") with { Parameters = (1, 1) };
    public static readonly LibraryHook FactoryServices = Factory.Called("get_Services");

    /// <summary>Starts the thread that runs the <c>Main</c> of an application.</summary>
    public static readonly LibraryHook MainStarter =
        (Factory with { Loss = "whether work belongs to a test or to its host" }).In("Microsoft.Extensions.Hosting.HostFactoryResolver");

    public static readonly LibraryHook StopServer = Server.Rewritten("StopAsync");
    public static readonly LibraryHook CreateHandler = Server.Called("CreateHandler") with { Loss = Requests };

    public static readonly LibraryHook Pipeline =
        new LibraryHook(Hosting, HookScope.Stops, "the work of requests that outlives a stop").In($"{Hosting}.HostingApplication");

    public static readonly LibraryHook[] PipelineEntries = [Pipeline.Rewritten(".ctor"), Pipeline.Rewritten("ProcessRequestAsync")];

    public static readonly LibraryHook Listener = Handlers.Text(Web);
    public static readonly LibraryHook EndRequest = Handlers.Text($"{Hosting}.EndRequest");
    public static readonly LibraryHook Unhandled = Handlers.Text($"{Hosting}.UnhandledException");
    public static readonly LibraryHook DeveloperPage = Pages.Text($"{Web}.Diagnostics.UnhandledException");
    public static readonly LibraryHook ErrorPage = Pages.Text($"{Web}.Diagnostics.HandledException");
    public static readonly LibraryHook BadRequest = Http.In($"{Web}.Http.BadHttpRequestException");
    public static readonly LibraryHook ConnectionReset = Connections.In($"{Web}.Connections.ConnectionResetException");
    public static readonly LibraryHook ConnectionAborted = Connections.In($"{Web}.Connections.ConnectionAbortedException");

    public static readonly LibraryHook HandledError =
        (Pages with { Assembly = $"{Web}.Diagnostics.Abstractions", Trigger = Pages.Assembly })
            .In($"{Web}.Diagnostics.IExceptionHandlerFeature").Value("Error");

    public static readonly LibraryHook[] OfEvents =
    [
        Handlers.In($"{Hosting}.HostingApplicationDiagnostics/DeprecatedRequestData").Value("httpContext"),
        .. Handlers.In($"{Hosting}.HostingApplicationDiagnostics/UnhandledExceptionData").Values("httpContext", "exception"),
        .. Http.In($"{Web}.Http.HttpContext").Values("Request", "Response", "Features"),
        .. Http.In($"{Web}.Http.HttpRequest").Values("Method", "Path"),
        Http.In($"{Web}.Http.HttpResponse").Value("StatusCode"),
        Http.In($"{Web}.Http.PathString").Value("Value"),
    ];

    public static readonly LibraryHook Connection =
        new LibraryHook($"{Web}.Server.Kestrel.Core", HookScope.Runs, "which requests are unfinished in a hang")
            .In($"{Web}.Server.Kestrel.Core.Internal.Http.HttpProtocol");

    public static readonly LibraryHook RequestLoop = Connection.Frame("ProcessRequests");
    public static readonly LibraryHook[] OfConnection = [RequestLoop, .. Connection.Values("RawTarget", "Method")];

    public static readonly LibraryHook GrpcCatcher =
        GrpcErrors.In($"{Grpc}.Internal.CallHandlers.ServerCallHandlerBase`3").Frame("AwaitHandleCall");

    public static readonly LibraryHook RpcException =
        (GrpcErrors with { Assembly = "Grpc.Core.Api", Trigger = Grpc }).In("Grpc.Core.RpcException");

    public static readonly LibraryHook[] OfGrpcMethods =
    [
        GrpcCalls.In($"{Grpc}.GrpcMethodMetadata").Value("Method"),
        (GrpcCalls with { Assembly = "Grpc.Core.Api", Trigger = Grpc }).In("Grpc.Core.Method`2").Value("Type"),
        (GrpcCalls with { Assembly = "Grpc.Core.Api", Trigger = Grpc }).In("Grpc.Core.MethodType").Value("Unary"),
    ];

    public static readonly LibraryHook HubCatcher = HubErrors.In($"{SignalR}.Internal.DefaultHubDispatcher`1").Frame("ExecuteInvocation");
    public static readonly LibraryHook HubStreamCatcher = HubCatcher.Frame("StreamAsync");
    public static readonly LibraryHook HubStartCatcher = HubErrors.In($"{SignalR}.HubConnectionHandler`1").Frame("RunHubAsync");
    public static readonly LibraryHook HubWriteCatcher = HubErrors.In($"{SignalR}.HubConnectionContext").Frame("WriteCore");

    /// <summary>These call the program outside of a request, or of a hub's method, and only log its exceptions.</summary>
    public static readonly LibraryHook[] ConnectionCallers =
    [
        HubErrors.In($"{SignalR}.HubConnectionHandler`1"),
        (Handlers with { Assembly = $"{Web}.Http.Connections" }).In($"{Web}.Http.Connections.Internal.HttpConnectionContext"),
        (Handlers with { Assembly = Connection.Assembly }).In($"{Connection.Assembly}.Internal.Infrastructure.KestrelConnection`1"),
        (Handlers with { Assembly = Connection.Assembly }).In(Connection.Type),
    ];

    public static readonly LibraryHook HubException =
        (HubErrors with { Assembly = $"{SignalR}.Common", Trigger = HubErrors.Assembly }).In($"{SignalR}.HubException");
}
