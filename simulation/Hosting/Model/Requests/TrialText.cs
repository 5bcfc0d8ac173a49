using SimGraph.Hosting.Model.Calls;

namespace SimGraph.Hosting.Model.Requests;

/// <summary>Describes the fault of a trial.</summary>
internal static class TrialText
{
    /// <summary>Returns a clause that follows "if".</summary>
    public static string ConditionOf(RequestTrial trial, ObservedCall? struck, string other) => (trial.Kind, struck?.Protocol.Role) switch
    {
        (TrialKind.Overlap, _) => trial.Partner is null ? "two copies overlap" : $"it overlaps with {other}",
        (TrialKind.Cancellation, _) => "the client cancels",
        (TrialKind.Redelivery, _) => "a message is delivered twice",
        (TrialKind.TransientError, ServerRole.Broker) => "the broker refuses a message",
        (TrialKind.AnswerLost, ServerRole.Broker) => "a confirmation of the broker is lost",
        (_, ServerRole.Broker) => "the connection to the broker breaks",
        (TrialKind.TransientError, ServerRole.Service) => "an HTTP call gets status 503",
        (TrialKind.TransientError, ServerRole.Cache) => "Redis refuses a command",
        (TrialKind.TransientError, _) when struck?.Protocol == CallProtocol.Sqlite => "the database is locked",
        (TrialKind.TransientError, _) => "the database reports a transient error",
        (TrialKind.AnswerLost, ServerRole.Service) => "the answer to an HTTP call is lost",
        (TrialKind.AnswerLost, ServerRole.Cache) => "an answer of Redis is lost",
        (TrialKind.AnswerLost, _) => "an answer of the database is lost",
        (_, ServerRole.Service) => "an HTTP connection breaks",
        (_, ServerRole.Cache) => "the connection to Redis breaks",
        _ => "the database connection breaks",
    };
}
