using System.Reflection;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using SimGraph.Hosting.Contracts;
using SimGraph.Hosting.Model.Programs;
using SimGraph.WebRunner;

[assembly: HostingStartup(typeof(SimGraph.Regression.Files.IsolatedHost.Startup))]

namespace SimGraph.Regression.Files;

// A WebApplicationFactory changes the configuration only when the host is built, and by then Main has read its connection strings. A
// hosting startup runs earlier. Only an environment variable selects one in every application, so it does nothing for other tests.
/// <summary>Starts an application with the settings, the replacements and the schema that it has in the simulator.</summary>
internal sealed class IsolatedHost(ReferencedProject project, Isolation isolation, ApplicationSetup setup) : IAsyncDisposable
{
    private const string StartupsVariable = "ASPNETCORE_HOSTINGSTARTUPASSEMBLIES", EnvironmentVariable = "ASPNETCORE_ENVIRONMENT";

    private static readonly AsyncLocal<IsolatedHost?> Starting = new();

    private readonly IsolatedSettings _settings = new(isolation);
    private readonly Dictionary<string, string> _profile =
        LaunchProfile.VariablesOf(LaunchProfile.PathIn(project.Folder), Environment.GetEnvironmentVariable(LaunchProfile.Variable));

    private IFactory? _factory;

    private interface IFactory : IAsyncDisposable
    {
        TestServer Server { get; }
    }

    public DatabaseSchema Schema { get; } = new(setup);

    /// <summary>Call this within the delegate of the trials: those run one at a time, so no two change the environment at once.</summary>
    public TestServer Start()
    {
        // Without the content root, the factory may look for a solution file in order to find the project.
        string rootVariable = $"ASPNETCORE_TEST_CONTENTROOT_{project.Assembly.GetName().Name!.ToUpperInvariant().Replace('.', '_')}";
        string? root = Environment.GetEnvironmentVariable(rootVariable), startups = Environment.GetEnvironmentVariable(StartupsVariable);
        isolation.Files.Enter(root ?? project.Folder);
        Environment.SetEnvironmentVariable(rootVariable, root ?? project.Folder);
        Environment.SetEnvironmentVariable(StartupsVariable, $"{typeof(Startup).Assembly.GetName().Name};{startups}");
        try
        {
            Starting.Value = this;
            isolation.Enter();

            // The factory finds the application by the assembly of its type argument.
            Type factory = typeof(Factory<>).MakeGenericType(project.Assembly.EntryPoint!.DeclaringType!);
            _factory = (IFactory)Activator.CreateInstance(factory, this)!;

            // The callbacks of a response run outside all middleware, and must be isolated too.
            _factory.Server.PreserveExecutionContext = true;
            return _factory.Server;
        }
        finally
        {
            Environment.SetEnvironmentVariable(rootVariable, root);
            Environment.SetEnvironmentVariable(StartupsVariable, startups);
        }
    }

    public async ValueTask DisposeAsync()
    {
        // A hosted service may write while it stops.
        isolation.Enter();
        await (_factory?.DisposeAsync() ?? ValueTask.CompletedTask);
    }

    private void AddSettings(IConfigurationBuilder builder) => _settings.AddTo(builder
        .AddInMemoryCollection(_profile.Keys.ToDictionary(static name => name.Replace("__", ":", StringComparison.Ordinal), VariableOf))
        .Add(new SettingsWatch(setup)));

    // An application that ignores its arguments, or names its own roots, does not get those of the factory.
    private void RedirectFiles(WebHostBuilderContext context, IServiceCollection services) => services
        .Where(static one => !one.IsKeyedService).Select(static one => one.ImplementationInstance).Append(context.HostingEnvironment)
        .OfType<IHostEnvironment>().ToList().ForEach(isolation.Files.Redirect);

    private string? VariableOf(string name) => Environment.GetEnvironmentVariable(name) ?? _profile.GetValueOrDefault(name);

    private void Configure(IWebHostBuilder builder) => builder
        .UseEnvironment(VariableOf(EnvironmentVariable) ?? Environments.Development)
        .UseContentRoot(isolation.Files.ContentRoot)
        .ConfigureAppConfiguration(_settings.MoveToEnd)
        .ConfigureServices(RedirectFiles)
        .ConfigureServices(services =>
        {
            services.AddSingleton(isolation).Insert(0, ServiceDescriptor.Singleton<IStartupFilter>(isolation));
            new Replacements(setup).Apply(services);
            isolation.Options.ConfigureServices?.Invoke(services);
            if (isolation.Options.UseSqlite)
            {
                new SqliteSubstitute(isolation).Register(services);
            }

            Schema.Register(services);
        });

    internal sealed class Startup : IHostingStartup
    {
        public void Configure(IWebHostBuilder builder) => builder
            .ConfigureAppConfiguration(static sources => Starting.Value?.AddSettings(sources))
            .ConfigureServices(static (context, services) => Starting.Value?.RedirectFiles(context, services));
    }

    private sealed class Factory<TProgram>(IsolatedHost host) : WebApplicationFactory<TProgram>, IFactory
        where TProgram : class
    {
        protected override IEnumerable<Assembly> GetTestAssemblies() => [];

        protected override void ConfigureWebHost(IWebHostBuilder builder) => host.Configure(builder);
    }
}
