using System.CommandLine;
using Microsoft.Extensions.Configuration;
using SimGraph.Runtime.Production;
using SimGraph.Server;
using SimGraph.Server.Configuration;

ServerConfiguration configuration = new(new ConfigurationBuilder().AddEnvironmentVariables(SettingsSource.Prefix).Build());
ParseResult parsed;
try
{
    parsed = configuration.Parse(new ServerRootCommand(configuration).Root, args);
}
catch (FormatException exception)
{
    await ExitMessage.WriteAsync(exception.Message);
    return ExitCodes.Usage;
}

if (parsed.Errors.Count > 0)
{
    foreach (System.CommandLine.Parsing.ParseError error in parsed.Errors)
    {
        await Console.Error.WriteLineAsync($"simgraph-server: {error.Message}");
    }

    return ExitCodes.Usage;
}

PoolTaskHost.ReserveThreads();

// The host handles signals itself: a stop must be graceful, not a kill after two seconds.
IDisposable? fileSizeLimit = ProcessSignals.IgnoreFileSizeLimit();
int exitCode = await parsed.InvokeAsync(new InvocationConfiguration { ProcessTerminationTimeout = null });
GC.KeepAlive(fileSizeLimit);
return exitCode;
