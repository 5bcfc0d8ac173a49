using SimGraph.Hosting.Model.Calls;

namespace SimGraph.Hosting.Guest.Calls;

/// <summary>An entry of a <see cref="CallWatch"/>, which receives its answer later.</summary>
internal sealed class LoggedCall(ObservedCall call, ArmedFault? fault)
{
    public ObservedCall Call { get; set; } = call;

    public ArmedFault? Fault => fault;

    /// <summary>Adds what is known only after the answer. The name remains that of the first bytes.</summary>
    public void Complete(ObservedCall? whole) => Call = whole is null ? Call : Call with
    {
        Text = whole.Text,
        Statements = whole.Statements,
        Writes = whole.Writes,
        Answer = whole.Answer,
        IsError = whole.IsError,
        IsSerializationFailure = whole.IsSerializationFailure,
        Effect = whole.Effect,
        Address = whole.Address,
        Body = whole.Body,
        IdempotencyKey = whole.IdempotencyKey,
    };
}
