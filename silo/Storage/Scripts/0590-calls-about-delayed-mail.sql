-- Staff can tick off a call while its e-mail is still tried. "followed_up" is the "at" of the message that the call settled.
ALTER TABLE mail ADD COLUMN followed_up {time};
UPDATE mail SET followed_up = at, attempts = 1 WHERE attempts = -1;
