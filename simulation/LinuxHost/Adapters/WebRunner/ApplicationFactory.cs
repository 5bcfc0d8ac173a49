using System.Data.Common;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using SimGraph.Hosting.Contracts;
using SimGraph.WebRunner.Metadata;
using SimGraph.WebRunner.Observation;

namespace SimGraph.WebRunner;

/// <summary>Starts the application as an integration test would, so that all trials work as they do for tests.</summary>
internal sealed class ApplicationFactory<TProgram>(ApplicationSetup setup) : WebApplicationFactory<TProgram>
    where TProgram : class
{
    private readonly SettingsWatch _settings = new(setup);
    private readonly DatabaseSchema _schema = new(setup);
    private readonly JsonSerializerOptions _json = new() { TypeInfoResolver = new DefaultJsonTypeInfoResolver() };
    private CancellationToken _stopping;

    public ApplicationControl Control => new()
    {
        Start = Start,
        Stop = Dispose,
        HasStopped = () => _stopping.IsCancellationRequested,
        Send = SendAsync,
        DescribeRoutes = DescribeRoutes,
        Settings = Settings,
        MissingSettings = _settings.Missing,
        SuspectSettings = _settings.Suspects,
        HasCachedEntries = () => Cache?.Count > 0,
        ClearCaches = () => Cache?.Clear(),
        OnOpening = OnOpening,
    };

    private MemoryCache? Cache => Services.GetService<IMemoryCache>() as MemoryCache;

    private InputWatch Inputs => field ??= new(setup.Own, _json);

    protected override IEnumerable<Assembly> GetTestAssemblies() => [];

    protected override void ConfigureWebHost(IWebHostBuilder builder) => builder
        .UseEnvironment(Environment.GetEnvironmentVariable("ASPNETCORE_ENVIRONMENT") ?? Environments.Development)
        .ConfigureServices(setup.IsSearch ? Inputs.Register : static (IServiceCollection _) => { })
        .ConfigureServices(new Replacements(setup).Apply)
        .ConfigureServices(_schema.Register);

    private void Start()
    {
        // Without this, the factory looks for a solution file in order to find the project.
        string name = setup.Own[0].GetName().Name!.ToUpperInvariant().Replace('.', '_');
        Environment.SetEnvironmentVariable($"ASPNETCORE_TEST_CONTENTROOT_{name}", Environment.CurrentDirectory);
        SettingsStartup.Register(_settings);
        _stopping = Services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping;
    }

    private string DescribeRoutes() =>
        JsonSerializer.Serialize(Inputs.Shapes = new RouteReader(Services, setup.Own).Read(_schema.Contexts), _json);

    private KeyValuePair<string, string?>[] Settings() => _settings.Given();

    private void OnOpening(object connection)
    {
        _settings.OnOpening((DbConnection)connection);
        _schema.OnOpening((DbConnection)connection);
    }

    private Task<ApplicationResponse> SendAsync(WebMessage message) => setup.IsSearch
        ? Inputs.ObserveAsync(() => RequestSender.SendAsync(Server, message))
        : RequestSender.SendAsync(Server, message);
}
