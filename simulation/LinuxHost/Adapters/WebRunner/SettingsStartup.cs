using Microsoft.AspNetCore.Hosting;

[assembly: HostingStartup(typeof(SimGraph.WebRunner.SettingsStartup))]

namespace SimGraph.WebRunner;

/// <summary>Adds the <see cref="SettingsWatch"/> while the builder is created, and so before the application reads any setting.</summary>
internal sealed class SettingsStartup : IHostingStartup
{
    // ASP.NET Core creates this class, so the watch reaches it through the data of the simulated process.
    public static void Register(SettingsWatch watch)
    {
        AppContext.SetData(nameof(SettingsWatch), watch);
        Environment.SetEnvironmentVariable("ASPNETCORE_HOSTINGSTARTUPASSEMBLIES", typeof(SettingsStartup).Assembly.GetName().Name);
    }

    public void Configure(IWebHostBuilder builder) =>
        builder.ConfigureAppConfiguration(static sources => sources.Add((SettingsWatch)AppContext.GetData(nameof(SettingsWatch))!));
}
