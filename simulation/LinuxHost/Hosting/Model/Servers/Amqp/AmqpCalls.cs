using System.Text.RegularExpressions;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Protocols.Amqp;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Model.Servers.Amqp;

/// <summary>Describes published and delivered messages as calls.</summary>
internal static partial class AmqpCalls
{
    public static CallProtocol Traits { get; } = new("AMQP", ServerRole.Broker);

    /// <summary>Returns null for other commands.</summary>
    /// <param name="command">A decoded command.</param>
    /// <param name="isUnsent">Whether all its bytes can still be changed.</param>
    public static ObservedCall? Describe(AmqpCommand command, bool isUnsent)
    {
        if (command.Method is not (AmqpMethod.Publish or AmqpMethod.Deliver or AmqpMethod.GetOk))
        {
            return null;
        }

        bool isPublished = command.Method == AmqpMethod.Publish;
        string name = MessageText.Line($"{(isPublished ? "publish" : "deliver")} {Generated.Replace(command.Address, "*")}");
        var call = new ObservedCall(name, MessageText.Line(command.Text!))
        {
            Protocol = Traits,
            Writes = isPublished,
            Address = command.Address,
        };
        if (!isPublished)
        {
            // A queue that the broker has named ends with its connection.
            bool canReturn = command.IsAcknowledged && !command.Address.StartsWith("amq.", StringComparison.Ordinal);
            return call with { Faults = canReturn ? CallFault.With(CallPart.Answer, CallAction.Refuse) : [] };
        }

        bool isAnswered = command.IsAcknowledged || command.IsInTransaction;
        bool canBeRefused = isUnsent && command is { IsAcknowledged: true, Address.Length: <= byte.MaxValue };
        return call with { Faults = isAnswered ? CallFault.OfRoundTrip(canBeRefused) : CallFault.With(CallPart.Request, CallAction.Lose) };
    }

    /// <summary>Adds the effect of a message that the broker accepts. For its copies, see <see cref="ObservedCall.KeyOfCopies"/>.</summary>
    public static ObservedCall Accept(ObservedCall call, AmqpContent content) => call with
    {
        Effect = call.Name,
        Body = content.Body.ToString(),
        IdempotencyKey = content.Id,
    };

    /// <summary>Completes the call of a message with the command that confirms, acknowledges, commits or returns it.</summary>
    public static ObservedCall Settle(ObservedCall call, AmqpCommand message, AmqpCommand response)
    {
        // A returned message has reached no queue, and a delivery has no effect of its own.
        if (message.Outcome is { } outcome)
        {
            return call with { Answer = MessageText.Line(outcome.Text!), Effect = null, IsReturned = outcome.Method == AmqpMethod.Return };
        }

        bool commits = response.Settled is [{ Method: AmqpMethod.TxCommit }];
        return (commits ? Accept(call, message.Content!) : call) with { Answer = MessageText.Line(response.Text!) };
    }

    /// <summary>A name that the broker has chosen, or a part of a name with a digit, unless it is a version.</summary>
    [GeneratedRegex(@"(?<=amq\.(?:gen-|rabbitmq\.reply-to\.)).*|(?<![^./:])(?![vV][0-9]+\b)[^./:0-9]*[0-9][^./:]*")]
    private static partial Regex Generated { get; }
}
