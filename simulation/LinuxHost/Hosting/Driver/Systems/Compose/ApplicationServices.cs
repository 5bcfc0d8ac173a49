using SimGraph;
using SimGraph.Hosting.Driver.Systems.Compose.Images;
using SimGraph.Hosting.Driver.Systems.Compose.Syntax;
using SimGraph.Hosting.Model.Servers;
using SimGraph.Hosting.Model.Syntax;

namespace SimGraph.Hosting.Driver.Systems.Compose;

/// <summary>Divides the services of a Compose file or an AppHost for a web project that runs as the workload.</summary>
/// <param name="Folder">The folder of that project.</param>
/// <param name="UsesAll">Whether the user has named the files. Otherwise only the servers run that can.</param>
internal sealed record ApplicationServices(string Folder, bool UsesAll)
{
    // The servers without a preset whose calls get faults.
    private static readonly string[] Servers = ["postgres", "postgis", "pgvector", "timescale", "mysql", "mariadb", "mongo", "rabbitmq"];

    // These variables are about the container and its ports.
    private static readonly string[] OfContainer = ["ASPNET", "DOTNET_", "Kestrel", "OTEL_", "PATH", "HTTP_PORTS", "HTTPS_PORTS"];

    /// <summary>Returns the workload with the variables of its own service, and the names of the services that do not run.</summary>
    public (HostedService Workload, ComposeNode[] Omitted) Divide(
        HostedService workload, ComposeNode[] services, ProgramReader programs, ComposeInput input)
    {
        ComposeNode? own = Array.Find(services, service => service["build"] is not null && IsOwn(TryRead(service, programs).Program));
        IEnumerable<KeyValuePair<string, string>> variables =
            from variable in own is null ? [] : programs.Read(own).Program!.Environment.AsEnumerable()
            where variable.Value is not [] && Environment.GetEnvironmentVariable(variable.Key) is null
            where !OfContainer.Any(start => variable.Key.StartsWith(start, StringComparison.Ordinal))
            select variable;
        HostedProgram program =
            workload.Program with { Environment = workload.Program.Environment.UnionBy(variables, static one => one.Key).ToDictionary() };
        ComposeNode[] omitted = [.. services.Where(service => service == own || !(UsesAll || Runs(service)))];
        return (workload with { Program = program }, Array.ConvertAll(omitted, static service => service.Entry(service.Key, service.Key)));

        bool Runs(ComposeNode service)
        {
            bool migrates = own?["depends_on"]?[service.Key]?["condition"]?.Text == "service_completed_successfully";
            if (!migrates && !IsServer(service["image"]?.Text))
            {
                return false;
            }

            if (TryRead(service, programs).Refusal is not { } refusal)
            {
                return true;
            }

            input.Note(service.Line, $"a service is left out: {refusal}");
            return false;
        }
    }

    private static bool IsServer(string? image) => image is not null && !SideCars.Contains(image)
        && (Preset.Of(image) is not null || Servers.Any(name => image.Contains(name, StringComparison.Ordinal)));

    private static ServiceProgram TryRead(ComposeNode service, ProgramReader programs)
    {
        try
        {
            return programs.Read(service);
        }
        catch (UsageException problem)
        {
            return new ServiceProgram(null, problem.Message);
        }
    }

    private bool IsOwn(HostedProgram? program) =>
        program is not null && (program.Path == Folder || Path.GetDirectoryName(program.Path) == Folder);
}
