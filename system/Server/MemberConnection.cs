// Shared by all member commands: the connection options, the timeout and progress reporting. Results go to standard output and everything
// else to standard error, so that results can be piped.

using System.CommandLine;
using Microsoft.Extensions.Logging;
using SimGraph.Replication.Client;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Production;
using SimGraph.Runtime.Production.Tls;
using SimGraph.Runtime.Time;

namespace SimGraph.Server;

/// <summary>Reads the connection options from the command line and runs an administrative job against the cluster.</summary>
internal sealed class MemberConnection
{
    private readonly Option<string[]> _from = new("--from")
    {
        Description = "A member as HOST:PORT. Repeat it to name alternatives. Any member will do: it redirects to the leader.",
        Required = true,
    };

    private readonly Option<string> _cluster = new("--cluster")
    {
        Description = "Name of the cluster.",
        DefaultValueFactory = _ => "simgraph",
    };

    private readonly Option<string> _timeLimit;
    private readonly TlsArguments _tls = new();
    private readonly TokenArgument _token = new();

    /// <param name="timeLimit">The default timeout, such as 30s.</param>
    public MemberConnection(string timeLimit) => _timeLimit = new Option<string>("--time-limit")
    {
        Description = "How long the command may take, such as 30s, 10m or 1h.",
        DefaultValueFactory = _ => timeLimit,
    };

    /// <summary>Adds the options to a command and sets the job as its action.</summary>
    public void AddTo(Command command, Func<ParseResult, ClusterAdministrator, CancellationToken, Task> job)
    {
        command.Options.Add(_from);
        command.Options.Add(_cluster);
        command.Options.Add(_timeLimit);
        _tls.AddTo(command);
        _token.AddTo(command);
        command.SetAction((parsed, cancellationToken) =>
            JobProcess.RunAsync((logging, token) => RunAsync(parsed, logging, job, token), cancellationToken));
    }

    private async Task RunAsync(
        ParseResult parsed,
        ILoggerFactory logging,
        Func<ParseResult, ClusterAdministrator, CancellationToken, Task> job,
        CancellationToken cancellationToken)
    {
        TimeSpan timeout = NodeArguments.ReadDuration("--time-limit", parsed.GetValue(_timeLimit)!);
        var waiting = new WaitingReport(TimeProvider.System);
        var options = new ClientOptions
        {
            Addresses = [.. parsed.GetValue(_from)!.Select(NetworkAddress.Parse)],
            ClusterId = parsed.GetValue(_cluster)!,
            OperationLimit = timeout,
            Waiting = waiting,
        };
        TlsOptions? tls = _tls.Read(parsed);

        // The disk is never used.
        INetwork network = await TlsArguments.OpenAsync(tls, logging, cancellationToken);
        var platform = new ProductionPlatform("member", network, new FileSystemDisk(Path.GetTempPath()), logging);
        var administrator = new ClusterAdministrator(_token.PresentOn(platform, parsed), options);
        using var deadline = Deadline.After(platform.Clock, timeout, cancellationToken);
        try
        {
            await job(parsed, administrator, deadline.Token);
        }
        catch (Exception exception) when (exception is TimeoutException || (exception is OperationCanceledException && deadline.Expired))
        {
            const string Repeat = ". The change may still take effect; repeat the command until it succeeds";
            string warning = parsed.CommandResult.Command.Name switch
            {
                "list" => string.Empty,
                "remove" => Repeat + ", or says that the node is not a member",
                _ => Repeat,
            };
            throw new TimeoutException(waiting.ExplainTimeout(timeout, usesTls: tls is not null) + warning, exception);
        }
        finally
        {
            await administrator.StopAsync();
        }
    }
}
