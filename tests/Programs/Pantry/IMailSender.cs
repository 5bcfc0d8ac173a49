namespace Pantry;

internal interface IMailSender
{
    void Send(string text);
}
