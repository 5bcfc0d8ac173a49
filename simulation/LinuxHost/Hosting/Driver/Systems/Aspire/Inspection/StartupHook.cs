// The code of this folder runs inside an AppHost, where only this assembly is loaded. It must not use the other assemblies of SimGraph.

using System.Diagnostics;
using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text.Json;
using SimGraph.Hosting.Driver.Systems.Aspire;
using SimGraph.Hosting.Driver.Systems.Aspire.Inspection;

/// <summary>Ends an AppHost at its call of <c>Build</c>, and saves its resources. The runtime requires this global name.</summary>
/// <param name="result">The path of the file for the resources.</param>
internal sealed class StartupHook(string result) : IObserver<DiagnosticListener>, IObserver<KeyValuePair<string, object?>>
{
    public static void Initialize()
    {
        // The tools that an AppHost starts may use an older runtime.
        Environment.SetEnvironmentVariable(AppHost.HooksVariable, null);

        // The runtime would abort, and leave a core dump.
        AppDomain.CurrentDomain.UnhandledException += static (_, failure) => Fail($"{failure.ExceptionObject}");
        new Thread(EndOrphan) { IsBackground = true }.Start();
#pragma warning disable CS0436 // The simulator has a startup hook too.
        _ = DiagnosticListener.AllListeners.Subscribe(new StartupHook(Environment.GetEnvironmentVariable(AppHost.ResultVariable)!));
#pragma warning restore CS0436
    }

    public void OnNext(DiagnosticListener value)
    {
        if (value.Name == "Aspire.Hosting")
        {
            _ = value.Subscribe(this);
        }
    }

    public void OnNext(KeyValuePair<string, object?> value)
    {
        try
        {
            switch (value.Key)
            {
                case "DistributedApplicationBuilderConstructing":
                    new AspireObject(((ITuple)value.Value!)[0]).Set("DisableDashboard", true);
                    break;
                case "DistributedApplicationBuilt":
                    File.WriteAllText(result, JsonSerializer.Serialize(new ModelReader(new AspireObject(value.Value)).Read()));
                    Environment.Exit(0);
                    break;
            }
        }
        catch (Exception failure)
        {
            Fail($"SimGraph cannot read the model of this version of Aspire: {failure}");
        }
    }

    public void OnCompleted()
    {
    }

    public void OnError(Exception error) => Fail($"{error}");

    // The driver kills an AppHost that hangs, unless the driver is killed first.
    private static void EndOrphan()
    {
        int id = int.Parse(Environment.GetEnvironmentVariable(AppHost.DriverVariable)!, CultureInfo.InvariantCulture);
        using var driver = Process.GetProcessById(id);
        driver.WaitForExit();
        Environment.Exit(1);
    }

    private static void Fail(string message)
    {
        Console.Error.WriteLine(message);
        Environment.Exit(1);
    }
}
