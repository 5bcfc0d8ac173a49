namespace SimGraph.Rules.Effects;

/// <summary>How an answer differs from those without a fault, from least to most.</summary>
internal enum AnswerChange
{
    Usual,

    /// <summary>It has other numbers or fewer members, or too much of it is generated to say.</summary>
    OtherData,

    /// <summary>It has another text or successful status, which may report a failure.</summary>
    OtherText,

    /// <summary>Only a flag differs, as in <c>{"success": false}</c>.</summary>
    OtherFlag,

    /// <summary>It has another flag and other members. Or, after a form, it leads to another page or has another message.</summary>
    Refusal,

    /// <summary>Its status is that of an error, or it is missing.</summary>
    Error,
}
