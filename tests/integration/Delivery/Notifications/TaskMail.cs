using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Notifications;

namespace NetworkBackend.Tests.Notifications;

internal static class TaskMail
{
    /// <summary>Writes the e-mail about a centre's tasks of one type, without sending it.</summary>
    public static async Task<MailMessage> Compose(RunningGateway gateway, string centre, string type)
    {
        var mailer = gateway.Services.GetRequiredService<TaskMailer>();
        TaskMailRecipient recipient = new(new(centre), "kari@fyret.example", "nb");
        QueuedMail mail = new(centre, TaskMailer.Type, TestClock.Now, Attempts: 0, TestClock.Now);
        var tasks = await mailer.ListWaitingTasks(recipient.Organisation, default);
        return await mailer.ComposeTaskMail(mail, recipient, [.. tasks.Where(it => it.Type == type)], default);
    }
}
